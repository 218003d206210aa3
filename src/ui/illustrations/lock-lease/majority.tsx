/** Three lock servers, two of which have saved a token. That's a majority, so the service can grant it. */
import {
  At,
  Chip,
  ExampleTag,
  Machine,
  Mark,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const TOKEN = 34;
const SAVED = [TOKEN, TOKEN, TOKEN - 1];

function Picture({ width, height }: PictureProps<null>) {
  return (
    <>
      <ExampleTag x={width - 4} y={13} anchor="end" size={13} />
      {SAVED.map((token, i) => (
        <At key={i} x={(width * (2 * i + 1)) / 6} y={0.5 * height - 2}>
          <Machine id={`Server ${i + 1}`} width={96} height={60} isDown={token < TOKEN}>
            <Text text={`saved: ${token}`} size={15} />
          </Machine>
          {token === TOKEN && <Mark kind="check" x={46} y={28} size={20} />}
        </At>
      ))}
      <Chip
        x={width / 2}
        y={height - 16}
        text={`2 of 3 saved it, so Bob gets ${TOKEN}`}
        hue="good"
        size={15}
      />
    </>
  );
}

export default {
  sizes: [[360, 140]],
  describe: () =>
    `In this example, one of three lock servers is down. The other two saved token ${TOKEN}, so Bob gets it.`,
  Picture,
} satisfies Drawing<null>;
