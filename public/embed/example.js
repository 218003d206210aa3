/** Controls the embedded lab using only `postMessage`, as any page can. */

const frame = document.querySelector("iframe");
const byId = (id) => document.getElementById(id);
const waiting = new Map();
let last = 0;
let playing = false;

/** Sends a call to the lab and resolves to its result. Rejects with the lab's error message. */
function request(call, ...args) {
  const id = ++last;
  frame.contentWindow.postMessage({ netsplit: 1, id, call, args }, "*");
  return new Promise((resolve, reject) => waiting.set(id, { resolve, reject }));
}

addEventListener("message", ({ source, data }) => {
  if (source !== frame.contentWindow || data?.netsplit !== 1) return;
  if (data.event === "ready") begin().catch(showStatus);
  else if (data.event === "frame" || data.event === "open") show(data.value);
  else if (data.event === "alarm") showStatus({ message: data.value.sentence });
  else if (waiting.has(data.id)) {
    const { resolve, reject } = waiting.get(data.id);
    waiting.delete(data.id);
    if (data.ok) resolve(data.value);
    else reject(new Error(data.error));
  }
});

async function begin() {
  await request("on", "frame", "alarm", "open");
  show(await request("state"));
  for (const button of document.querySelectorAll(".buttons button")) button.disabled = false;
  showStatus({ message: "The lab is ready." });
}

function showStatus({ message }) {
  byId("told").textContent = message;
}

/** Displays the state that the iframe reported. */
function show(state) {
  playing = state.playing;
  byId("toggle").textContent = playing ? "Pause" : "Play";
  byId("time").textContent = `${(state.time / 1_000_000).toFixed(3)} s`;
  byId("hash").textContent = state.hash;
  const rows = state.nodes.map(({ id, role, status }) => {
    const row = document.createElement("tr");
    row.dataset.status = status;
    row.dataset.role = role;
    for (const text of [id, role, status]) {
      row.append(Object.assign(document.createElement("td"), { textContent: text }));
    }
    return row;
  });
  byId("nodes").replaceChildren(...rows);
}

/** Runs an action when a button is clicked, and shows its result or error. */
function onPress(id, act) {
  byId(id).addEventListener("click", () => {
    act().then(
      (message) => message && showStatus({ message }),
      (error) => showStatus(error),
    );
  });
}

onPress("crash", async () => {
  const { nodes } = await request("state");
  const leader = nodes.find(({ role }) => role === "leader");
  if (!leader) return "There’s no leader right now. Wait for an election.";
  await request("do", `crash ${leader.id}`);
  return `Crashed the leader, ${leader.id}. The other nodes will notice when their timers fire.`;
});

onPress("heal", async () => {
  const { nodes } = await request("state");
  const down = nodes.filter(({ status }) => status === "crashed").map(({ id }) => `restart ${id}`);
  await request("do", ["heal", ...down].join("; "));
  return "Healed all links and restarted all crashed nodes.";
});

onPress("toggle", async () => {
  await request(playing ? "pause" : "play");
  show(await request("state"));
});

onPress("again", async () => {
  await request("open", "scenario raft-election\nseed 7");
  return "Restarted the lesson.";
});

for (const element of document.querySelectorAll("[data-base]")) {
  element.textContent = new URL("../", location.href).href;
}

for (const button of document.querySelectorAll("[data-copies]")) {
  button.addEventListener("click", () => {
    const { textContent } = byId(button.dataset.copies);
    navigator.clipboard.writeText(textContent).then(
      () => (button.textContent = "Copied"),
      () => (button.textContent = "Couldn’t copy. Select the text."),
    );
  });
}
