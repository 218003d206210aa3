/** The teller's desk, where a learner who plays the bank compares a request with the saved IDs. */
import type { Street } from "../../../../protocols/exactly-once/street.ts";
import {
  At,
  Clickable,
  color,
  Emblem,
  Head,
  Panel,
  SCENERY,
  Scenery,
  Text,
  Token,
  type PictureProps,
} from "../../kit/index.ts";

const TRAYS = [
  { label: "Pay it", emblem: "money-bag" },
  { label: "Repeat answer", emblem: "outbox-tray" },
  { label: "Ignore it", emblem: "wastebasket" },
];

/** Returns the request that is about to reach the bank. */
function nextRequest({ facts, messages }: PictureProps<Street>) {
  const near = messages.filter(({ to, fate }) => to === facts.bank.id && fate === "flying");
  const newest = Math.max(...near.map(({ id }) => id));
  return facts.customers
    .flatMap(({ attempts }) => attempts)
    .find(({ request }) => request.message === newest);
}

function Book({ facts: { customers, bank } }: { readonly facts: Street }) {
  return (
    <>
      <rect x={-80} y={-62} width={160} height={124} rx={7} style={{ fill: color("indigo") }} />
      <rect x={-72} y={-59} width={149} height={118} rx={4} style={{ fill: SCENERY.paper }} />
      <Text y={-44} text="Your saved IDs" hue="indigo" size={13} />
      {customers.map(({ id }, i) => {
        const saved = bank.ids?.find(({ client }) => client === id);
        const coins = bank.accounts.find(({ owner }) => owner === id)?.coins;
        return (
          <At key={id} x={-64} y={44 * i - 18}>
            <Text
              anchor="start"
              text={saved ? `${id} #${saved.id}: ${saved.answer}` : `${id}: none`}
              size={15}
              weight={800}
            />
            <Text y={18} anchor="start" text={`has ${coins} coins`} size={13} weight={500} />
          </At>
        );
      })}
    </>
  );
}

export function Desk(props: PictureProps<Street>) {
  const { facts, width, height } = props;
  const scale = width > 500 ? 1.6 : 1;
  const request = nextRequest(props);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery y={0.58 * height} width={width} height={0.42 * height} rx={12} fill={SCENERY.wood} />
      <At x={0.74 * width} y={0.3 * height} scale={scale}>
        <Book facts={facts} />
      </At>
      {TRAYS.map(({ label, emblem }, i) => (
        <At key={label} x={width * (0.18 + 0.32 * i)} y={0.79 * height} scale={scale}>
          <Panel x={-55} y={-46} width={110} height={92} />
          <Clickable subject={{ type: "choice", label }} x={-55} y={-46} width={110} height={92}>
            <Emblem name={emblem} y={-12} size={52} />
            <Text y={30} text={label} size={13} />
          </Clickable>
        </At>
      ))}
      {request && (
        <At x={0.26 * width} y={0.3 * height} scale={scale}>
          <Token choices={["Pay it"]} x={-78} y={-44} width={156} height={88}>
            <Panel x={-74} y={-40} width={148} height={80} hue="blue" />
            <Head id={request.client} mood="neutral" x={-44} size={44} />
            <Text x={26} y={-12} text={`${request.client} #${request.id}`} size={20} weight={800} />
            <Text x={26} y={15} text={`pay ${request.amount}`} size={17} />
          </Token>
        </At>
      )}
    </>
  );
}
