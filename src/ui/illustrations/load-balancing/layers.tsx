/** The learner sorts requests twice: as a layer 4 balancer, who sees sealed boxes, and as a layer 7 balancer, who opens them. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  EDGE,
  FAINT,
  Mark,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Server, Usher } from "./parts/Checkout.tsx";
import { Customer } from "./parts/Customer.tsx";
import { requestsOf, type Path } from "./parts/sorting.ts";

const BOX = "M-42 -14 H42 V24 H-42 Z";
const SERVERS = [
  { path: "/video", name: "Video", emblem: "clapper-board", complaint: "I wanted a video!" },
  { path: "/pay", name: "Payment", emblem: "credit-card", complaint: "I wanted to pay!" },
] as const;

/** Draws one balancer's desk, which is 176 units wide and 290 high, below the origin. */
function Desk({ layer }: { readonly layer: 4 | 7 }) {
  const canRead = layer === 7;
  const [round, setRound] = useState(Number(canRead));
  const [sent, setSent] = useState<readonly Path[]>([]);
  const requests = requestsOf(round, sent);
  const [last, next] = [requests[sent.length - 1], requests[sent.length]];
  const served = requests.filter(({ isServed }) => isServed).length;
  const isPerfect = served === requests.length;
  const slip = canRead ? "I misread!" : "I had to guess!";
  const verdict = isPerfect ? (canRead ? "No guessing!" : "Pure luck!") : slip;
  const thought = canRead ? `It says ${next?.path}.` : "What’s inside?";
  /** Returns where a customer stands, which is below the server that they were sent to. */
  const xOf = (i: number) => {
    const peers = sent.flatMap((path, n) => (path === sent[i] ? n : []));
    const step = Math.min(36, 76 / peers.length);
    return (sent[i] === "/video" ? -42 : 42) + step * (peers.indexOf(i) - (peers.length - 1) / 2);
  };
  return (
    <>
      <Text y={15} text={`Layer ${layer}: ${canRead ? "slower" : "faster"}`} size={16} />
      <At x={-52} y={104}>
        <Usher
          size={62}
          mood={last?.isServed === false ? "worried" : canRead || !next ? "happy" : "waiting"}
        />
        <Bubble y={-40} shift={32} text={next ? thought : verdict} size={13} />
      </At>
      <At x={32} y={111}>
        {next && canRead && <Customer name={next.name} y={-28} size={42} mood="happy" />}
        {next ? (
          <>
            <path
              d={`${BOX} ${canRead ? "l-8 -14 M42 -14 l8 -14" : "l10 -12 h64 l10 12 M0 -26 v12"}`}
              strokeWidth={1.8}
              style={{ fill: tint("orange", 0.5), stroke: EDGE }}
            />
            <Chip y={5} text={canRead ? next.path : "To: store"} size={13} />
          </>
        ) : (
          <>
            <Text
              y={-27}
              text={`${served} of ${requests.length} served`}
              hue={isPerfect ? "good" : "bad"}
              size={14}
            />
            <At y={2}>
              <Button
                label={`Layer ${layer}: Try again`}
                width={88}
                height={34}
                onPress={() => {
                  setRound(round + 1);
                  setSent([]);
                }}
              >
                <Text text="Try again" size={13} />
              </Button>
            </At>
          </>
        )}
      </At>
      <rect
        x={-82}
        y={135}
        width={164}
        height={8}
        rx={3}
        strokeWidth={1.6}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      {SERVERS.map(({ path, name, emblem }, i) => {
        const server = (
          <>
            <At x={-14} y={-9}>
              <Server id="s3" size={36} isHidden={false} isSwamped={false} />
            </At>
            <Emblem name={emblem} x={19} y={-8} size={27} />
            <Text y={20} text={name} size={13} />
          </>
        );
        return (
          <At key={path} x={84 * (i - 0.5)} y={181}>
            {next ? (
              <Button
                label={`Layer ${layer}: ${name} server`}
                width={78}
                height={62}
                onPress={() => setSent([...sent, path])}
              >
                {server}
              </Button>
            ) : (
              server
            )}
          </At>
        );
      })}
      {!last && <Text y={232} text="Pick a server." hue="blue" size={13} />}
      {requests.slice(0, sent.length).map(({ name, isServed }, i) => (
        <At key={name} x={xOf(i)} y={268}>
          <Customer name={name} size={38} mood={isServed ? "happy" : "sad"} />
          <Mark kind={isServed ? "check" : "cross"} y={13} size={14} />
        </At>
      ))}
      {last && (
        <Bubble
          x={xOf(sent.length - 1)}
          y={251}
          shift={-xOf(sent.length - 1) * (last.isServed ? 0.3 : 0.7)}
          text={
            last.isServed ? "Thanks!" : SERVERS.find(({ path }) => path === last.path)!.complaint
          }
          hue={last.isServed ? "good" : "bad"}
          size={13}
        />
      )}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const panel = width / 2 - 9;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {([4, 7] as const).map((layer, i) => (
        <At key={layer} x={6 + panel / 2 + i * (panel + 6)} y={34}>
          <rect
            x={-panel / 2}
            width={panel}
            height={height - 40}
            rx={8}
            style={{ fill: i ? SCENERY.sky : SCENERY.paper, stroke: FAINT }}
          />
          <At scale={(height - 40) / 290}>
            <Desk layer={layer} />
          </At>
        </At>
      ))}
      <ExampleTag x={width / 2} y={17} size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, you send each request to a video server or a payment server. A layer 4 balancer sees only the address, so it has to guess. A layer 7 balancer reads the request.",
  Picture,
} satisfies Drawing<null>;
