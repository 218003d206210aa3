/** An experiment on six PyTorch workers that sum a tensor around a ring, using the Gloo backend. */
import { SECOND, seconds, until } from "../clock.ts";
import { expected } from "../events.ts";
import type { Script } from "../script.ts";

const WORKERS = ["w1", "w2", "w3", "w4", "w5", "w6"];
const LOST = "w4";
const TIMEOUT_SECONDS = 5;

/** A worker stays alive after an error. If it exited, its own neighbors would notice immediately. */
const PROGRAM = `
import datetime, sys, time, torch, torch.distributed as dist
torch.set_num_threads(1)
dist.init_process_group("gloo", init_method="file:///run/hosts/store", rank=int(sys.argv[1]), world_size=${WORKERS.length})
group = dist.new_group(timeout=datetime.timedelta(seconds=${TIMEOUT_SECONDS}))
try:
    while True:
        dist.all_reduce(torch.ones(600), group=group)
        print("step", flush=True)
        time.sleep(1)
except RuntimeError as error:
    print("timed out" if "Timed out" in str(error) else "peer gone", flush=True)
    time.sleep(600)
`;

export const pytorch: Script = {
  name: "pytorch-worker-lost",
  lesson: "all-reduce",
  packages: [],
  conda: {
    packages: ["pytorch-cpu"],
    version: ["python3", "-c", "from importlib.metadata import version; print(version('torch'))"],
  },
  header: {
    title: "One of six workers is killed",
    product: "PyTorch",
    settings: { backend: "gloo", timeout: `${TIMEOUT_SECONDS}s` },
    what: `Six workers use all-reduce to sum a small tensor once per second. The process on ${LOST} is killed between steps, and the operating system closes its connections.`,
    guess:
      "Only w4’s two neighbors in the ring notice at the next step. The other three workers wait until they time out.",
    nodes: WORKERS,
    machines: WORKERS,
    roles: { training: "follower", "peer gone": "candidate", "timed out": "candidate" },
  },
  observed:
    "Each worker reports when an all-reduce finishes or raises an error. After an error, the worker keeps running and leaves its connections open.",
  protocol: { ports: [] },
  thinning: { types: /bytes/, called: "the chunks and their notifications", period: 500_000 },
  async run(lab) {
    let steps = 0;
    WORKERS.forEach((name, rank) =>
      lab.host(name).start(["python3", "-c", PROGRAM, String(rank)], {
        env: { GLOO_SOCKET_IFNAME: "eth0" },
        onLine(line) {
          if (line === "step" && name === LOST) steps++;
          if (line === "step") lab.mode(name, { mode: "training" });
          if (line !== "peer gone" && line !== "timed out") return;
          lab.mode(name, { mode: line });
          lab.note(
            name,
            line === "timed out"
              ? "The all-reduce timed out."
              : "The connection to a peer was closed.",
          );
        },
      }),
    );
    await until("the workers are training", () => steps >= 2);
    lab.begin();
    await lab.at(2.3);
    lab.kill(LOST);
    await lab.at(10);
  },
  summarize(run) {
    const crash = run.when("crash");
    // A worker that times out closes its connection, so the time says more than the kind of error does.
    const errors = run.modes(...WORKERS).filter(({ mode }) => mode !== "training");
    const [noticed, waited] = [true, false].map((isEarly) => {
      const found = errors.filter(
        ({ time }) => time - crash < TIMEOUT_SECONDS * SECOND === isEarly,
      );
      const last = expected(`an error ${isEarly ? "before" : "after"} the timeout`, found.at(-1));
      const names = new Intl.ListFormat("en").format(found.map(({ node }) => node).sort());
      return { names, after: seconds(last.time - crash) };
    });
    return {
      seen: `${noticed!.names} noticed at the next step, ${noticed!.after} after the crash. ${waited!.names} didn’t find out until they timed out, ${waited!.after} after the crash.`,
      figures: {
        noticed: noticed!.names,
        "noticed after": noticed!.after,
        "timed out after": waited!.after,
      },
    };
  },
};
