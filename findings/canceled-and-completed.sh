#!/usr/bin/env bash
# A client streams an Agent2Agent task and cancels it just as the agent publishes its artifact and "completed". What
# state does the task end in?
#
# Expected: Either side can win, but the stream, the response to CancelTask, and the store agree.
# Observed: With @a2a-js/sdk 1.3.0 and a task store that takes 10 ms per access, the stream ends with "completed",
#           while CancelTask and GetTask say "canceled". The cancellation is stored while "completed" is still queued
#           behind the artifact. The SDK then refuses to store "completed" and logs a warning, but still forwards the
#           event to the stream. With the in-memory store, all three agree.
# After a cancellation, get the state from GetTask, and don't assume that "canceled" means the work wasn't done.
#
# Installs the package in a temporary folder.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm init --yes >/dev/null
npm install --silent --no-audit --no-fund @a2a-js/sdk@1.3.0

cat >race.mjs <<'JS'
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import { Message, TaskState } from "@a2a-js/sdk";
import { AgentEvent, DefaultRequestHandler, InMemoryTaskStore, ServerCallContext } from "@a2a-js/sdk/server";

const call = new ServerCallContext();
const nameOf = ({ status }) => TaskState[status.state].replace("TASK_STATE_", "").toLowerCase();
const statusOf = (name) => ({ state: TaskState[`TASK_STATE_${name}`] });
const message = Message.fromJSON({ messageId: "m1", role: "ROLE_USER", parts: [{ text: "Translate this." }] });

/** Returns the SDK's in-memory store, with a simulated database round trip of `delay` ms before each access. */
function storeWith(delay) {
  const store = new InMemoryTaskStore();
  if (delay === 0) return store;
  const slow = (method) => (...args) => sleep(delay).then(() => store[method](...args));
  return { load: slow("load"), save: slow("save"), list: slow("list") };
}

async function race(delay) {
  let finish;
  const work = new Promise((resolve) => (finish = resolve));
  let canceled = false;
  // Cancellation as the SDK's README describes it: set a flag, and check it in execute. The agent publishes one terminal state.
  const agent = {
    async execute({ taskId, contextId }, bus) {
      bus.publish(AgentEvent.task({ id: taskId, contextId, status: statusOf("WORKING") }));
      await work;
      const artifact = { artifactId: "result", parts: message.parts };
      if (!canceled) bus.publish(AgentEvent.artifactUpdate({ taskId, contextId, artifact }));
      bus.publish(AgentEvent.statusUpdate({ taskId, contextId, status: statusOf(canceled ? "CANCELED" : "COMPLETED") }));
    },
    async cancelTask() {
      canceled = true;
    },
  };
  const server = new DefaultRequestHandler({ capabilities: { streaming: true } }, storeWith(delay), agent);

  let id, answer, last;
  for await (const { payload } of server.sendMessageStream({ message }, call)) {
    last = payload.value;
    if (payload.$case !== "task") continue;
    id = last.id;
    finish();
    // Cancel in a later turn of the event loop, as a request from the network would.
    answer = setImmediate().then(() => server.cancelTask({ id }, call)).then(nameOf, (error) => error.name);
  }
  const told = await answer;
  return `stream ${nameOf(last)}, CancelTask ${told}, GetTask ${nameOf(await server.getTask({ id }, call))}`;
}

console.log("store in memory: ", await race(0));
console.log("store with 10 ms:", await race(10));
JS

cat >expected.txt <<'TEXT'
store in memory:  stream completed, CancelTask TaskNotCancelableError, GetTask completed
store with 10 ms: stream completed, CancelTask canceled, GetTask canceled
TEXT

node race.mjs | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."
