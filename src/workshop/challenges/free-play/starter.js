import { log, node, on, reply, send, show }
  from "netsplit";

// Every node runs its own copy of this program.
const seen = new Set();

on("broadcast", (body, message) => {
  const value = body.message;
  if (!seen.has(value)) {
    seen.add(value);
    log("learned", value, "from", message.src);
    show({ log: [...seen] });
    for (const peer of node.neighbors)
      send(peer, { type: "broadcast", message: value });
  }
  // Only clients wait for a reply.
  if (body.msg_id !== undefined) reply(message);
});

on("read", (body, message) => {
  reply(message, { messages: [...seen] });
});
