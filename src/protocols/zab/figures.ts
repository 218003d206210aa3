/** What discovery compares, for each server. */
import { figureMetric } from "#sdk";
import { lastZxid, formatZxid, type Zxid } from "./history.ts";
import { EMPTY, servers } from "./state.ts";

const ofEpoch = (epoch: number) => (epoch === 0 ? null : { text: String(epoch), epoch });
const ofZxid = (zxid: Zxid) =>
  zxid.epoch === 0 ? null : { text: formatZxid(zxid), epoch: zxid.epoch };

export const epochs = figureMetric("epochs", (world) => ({
  type: "table",
  title: "Each server’s epochs and last transactions",
  columns: ["promised", "synchronised", "stored", "delivered"],
  rows: servers.all(world).map((node) => {
    const { acceptedEpoch, currentEpoch, history, state } = {
      ...EMPTY,
      ...servers.contextOrDisk(node),
    };
    return {
      label: node.spec.id,
      cells: [
        ofEpoch(acceptedEpoch),
        ofEpoch(currentEpoch),
        ofZxid(lastZxid(history)),
        ofZxid(state.zxid),
      ],
      ...(node.status === "crashed" && { note: "down" }),
    };
  }),
}));
