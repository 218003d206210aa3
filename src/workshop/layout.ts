import { circleLayout } from "../sdk/lesson.ts";
import type { Position, ScenarioView } from "../sdk/view/scenario-view.ts";
import type { NodeId } from "../sim/behavior.ts";
import { membersOf, type NodeSpec } from "../sim/scenario.ts";

/** The most servers that stand in a circle. More form a square grid, like the default broadcast topology. */
const MAX_IN_CIRCLE = 8;
const MAX_PER_COLUMN = 7;

type Layout = Readonly<Record<NodeId, Position>>;
type Ids = readonly NodeId[];
/** Turns a seat on the unit circle into a position on the canvas. */
type Seating = (seat: Position) => Position;

/** Returns the nodes' positions on a wide screen, and on a phone if turning those wouldn't do. */
export function layoutsOf(nodes: readonly NodeSpec[]): Pick<ScenarioView, "layout" | "portrait"> {
  const { server = [], client = [], service = [] } = membersOf(nodes);
  const isCircle = server.length > 2 && server.length <= MAX_IN_CIRCLE;
  return isCircle && client.length <= server.length && service.length === 0
    ? surrounded(server, client)
    : { layout: inColumns(server, client, service) };
}

/** Puts the clients on the left, the servers in the middle, and the services on the right. */
function inColumns(server: Ids, client: Ids, service: Ids): Layout {
  const clientColumns = Math.ceil(client.length / MAX_PER_COLUMN);
  const clientsEnd = Math.min(0.3, 0.08 * clientColumns);
  const [left, right] = [clientsEnd + 0.24, service.length > 0 ? 0.72 : 0.88];
  const [x, rx] = [(left + right) / 2, (right - left) / 2];
  return {
    ...grid(client, clientColumns, 0.08, clientsEnd),
    ...(server.length <= 2
      ? grid(server, 1, x, x)
      : server.length <= MAX_IN_CIRCLE
        ? circleLayout(server, { x, y: 0.48, rx, ry: 0.34 })
        : grid(server, Math.ceil(Math.sqrt(server.length)), left - 0.1, right)),
    ...grid(service, 1, 0.92, 0.92),
  };
}

/**
 * Seats the servers around a circle in reading order, so that no two links of the default broadcast topology cross. Each
 * client is outside the circle, next to its server.
 */
function surrounded(servers: Ids, clients: Ids): Pick<ScenarioView, "layout" | "portrait"> {
  const seats = Object.values(circleLayout(servers, { x: 0, y: 0, rx: 1 }))
    // Flatter sides make the link along the bottom long enough for a message's label.
    .map(({ x, y }) => ({ x: Math.max(-1, Math.min(1, 1.7 * x)), y }))
    .sort((a, b) => Number(a.y > 0) - Number(b.y > 0) || a.x - b.x);
  const place = (server: Seating, client: Seating): Layout =>
    Object.fromEntries([
      ...servers.map((id, i) => [id, server(seats[i]!)] as const),
      ...clients.map((id, i) => [id, client(seats[i]!)] as const),
    ]);
  return {
    layout: place(
      ({ x, y }) => ({ x: 0.5 + 0.21 * x, y: 0.53 + 0.36 * y }),
      ({ x, y }) => ({ x: x === 0 ? 0.5 - 0.23 * y : 0.5 + 0.41 * x, y: 0.53 + 0.36 * y }),
    ),
    portrait: place(
      ({ x, y }) => ({ x: 0.5 + 0.34 * x, y: 0.52 + 0.27 * y }),
      ({ x, y }) => ({ x: 0.35 + 0.28 * x, y: y > 0 ? 0.93 : x === 0 ? 0.04 : 0.14 }),
    ),
  };
}

/** Fills rows between two horizontal positions, which are fractions of the canvas's width. */
function grid(ids: Ids, columns: number, left: number, right: number): Layout {
  const rows = Math.ceil(ids.length / columns);
  return Object.fromEntries(
    ids.map((id, i) => {
      const x = left + ((right - left) * (i % columns)) / Math.max(1, columns - 1);
      return [id, { x, y: 0.04 + (0.88 * (Math.floor(i / columns) + 0.5)) / rows }];
    }),
  );
}
