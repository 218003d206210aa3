#!/usr/bin/env bash
# A client of an Agent2Agent server misses the response and resends its message with the same messageId. How many times
# does the agent run?
#
# Expected: Once. The server requires a messageId and stored it with the first task.
# Observed: @a2a-js/sdk 1.3.0 creates a second task and runs the agent again. The specification allows this:
#           SendMessage "MAY be idempotent" (version 1.0, section 3.3.1).
# Before clients can retry safely, the agent needs its own table that maps messageIds to tasks.
#
# Installs the package in a temporary folder.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm init --yes >/dev/null
npm install --silent --no-audit --no-fund @a2a-js/sdk@1.3.0

cat >twice.mjs <<'JS'
import { Message, TaskState } from "@a2a-js/sdk";
import { AgentEvent, DefaultRequestHandler, InMemoryTaskStore, ServerCallContext } from "@a2a-js/sdk/server";

let executions = 0;
const server = new DefaultRequestHandler({ capabilities: {} }, new InMemoryTaskStore(), {
  async execute({ taskId, contextId }, bus) {
    executions++;
    bus.publish(AgentEvent.task({ id: taskId, contextId, status: { state: TaskState.TASK_STATE_COMPLETED } }));
  },
  async cancelTask() {},
});

const message = Message.fromJSON({ messageId: "m1", role: "ROLE_USER", parts: [{ text: "Translate this." }] });
const send = () => server.sendMessage({ message }, new ServerCallContext());
const tasks = [await send(), await send()];
console.log("stored messageIds:", tasks.map(({ history }) => history[0].messageId).join(" "));
console.log(`tasks: ${new Set(tasks.map(({ id }) => id)).size}, executions: ${executions}`);
JS

cat >expected.txt <<'TEXT'
stored messageIds: m1 m1
tasks: 2, executions: 2
TEXT

node twice.mjs | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."
