/** The learner sorts requests twice: as a layer 4 balancer, who sees sealed boxes, and as a layer 7 balancer, who opens them. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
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
import { Usher } from "./parts/Checkout.tsx";
import { Customer } from "./parts/Customer.tsx";
import { requestsOf, type Path } from "./parts/sorting.ts";

const BOX = "M-42 -14 H42 V24 H-42 Z";
const SERVERS = [
  { path: "/video", name: "Video\nserver", complaint: "I wanted a video!" },
  { path: "/pay", name: "Payment\nserver", complaint: "I wanted to pay!" },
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
  const xOf = (i: number) => 41 * (i - 1.5);
  return (
    <>
      <Text y={15} text={`Layer ${layer}: ${canRead ? "slower" : "faster"}`} size={16} />
      <At x={-52} y={112}>
        <Usher size={66} mood={last?.isServed === false ? "worried" : "happy"} />
        <Bubble y={-46} shift={32} text={next ? thought : verdict} size={13} />
      </At>
      <At x={32} y={121}>
        {next && canRead && <Customer name={next.name} y={-29} size={46} mood="happy" />}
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
          <Chip
            y={-6}
            text={`${served} of ${requests.length}\nserved`}
            hue={isPerfect ? "good" : "bad"}
            look="solid"
            size={16}
          />
        )}
      </At>
      <rect
        x={-82}
        y={145}
        width={164}
        height={8}
        rx={3}
        strokeWidth={1.6}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      {next ? (
        SERVERS.map(({ path, name }, i) => (
          <At key={path} x={84 * (i - 0.5)} y={181}>
            <Button
              label={`Layer ${layer}: ${name.replace("\n", " ")}`}
              width={78}
              height={42}
              onPress={() => setSent([...sent, path])}
            >
              <Text text={name} size={13} />
            </Button>
          </At>
        ))
      ) : (
        <At y={181}>
          <Button
            label={`Layer ${layer}: Try again`}
            width={110}
            height={42}
            onPress={() => {
              setRound(round + 1);
              setSent([]);
            }}
          >
            <Text text="Try again" size={13} />
          </Button>
        </At>
      )}
      {requests.map(({ name, isServed }, i) => (
        <At key={name} x={xOf(i)} y={262} opacity={isServed === null ? 0.45 : 1}>
          <Customer
            name={name}
            size={42}
            mood={isServed === null ? "neutral" : isServed ? "happy" : "sad"}
          />
          {isServed !== null && (
            <Mark kind={isServed ? "check" : "cross"} x={11} y={14} size={16} />
          )}
        </At>
      ))}
      {last && (
        <Bubble
          x={xOf(sent.length - 1)}
          y={242}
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
