/** The path from the log to the projection in one row, to compare two runs. */
import type { Branch, Pipeline } from "../../../../protocols/event-sourcing/branch.ts";
import { At, Chip, Link, SCENERY, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { Calculator } from "./Counter.tsx";
import { Ledger } from "./Ledger.tsx";
import { Belt, Board, Garage, Tray, Truck } from "./Mail.tsx";
import { sumOf, withGap } from "./split.ts";

type Props = PictureProps<Branch> & { readonly pipeline: Pipeline };

/** The center of the handler on a laptop. */
const HANDLER = 490;

/** As in the full picture, the store is on the right, and the projection is on the left. */
export function Strip({ facts, pipeline, width, height, time, messages }: Props) {
  const isWide = width > 500;
  const [ledger, page, belt, length, board] = isWide
    ? [width - 108, 104, 190, 272, 152]
    : [width - 102, 100, 120, 140, 98];
  const [top, middle] = [height - 104, height - 52];
  const teller = facts.tellers[0]!;
  const { handler } = teller;
  const isDown = useEnvironment().nodeOf(handler)?.status === "crashed";
  const stuck = withGap(facts, pipeline, handler, messages);
  const events = messages.filter(({ label }) => label !== "ack");
  return (
    <>
      <rect width={width} height={top + 30} rx={10} style={{ fill: SCENERY.sky }} />
      {isWide && (
        <>
          <Link
            a={handler}
            b={facts.store}
            from={[HANDLER + 42, 42]}
            to={[ledger - 2, 42]}
            messages={messages.filter(({ fate }) => fate === "flying")}
            hasLabel={false}
          />
          {pipeline.isDualWrite && (
            <Link
              a={handler}
              b={pipeline.queue}
              from={[HANDLER - 42, 42]}
              to={[belt + length - 42, top - 1]}
              messages={events}
              hasLabel={false}
            />
          )}
          <At x={HANDLER} y={42}>
            <Calculator teller={teller} width={80} height={60} keepsSum={false} isUnseen={false} />
          </At>
        </>
      )}
      {!isWide && isDown && (
        <Chip x={6} y={20} text={`${handler} is down`} anchor="start" hue="bad" size={13} />
      )}
      <At x={ledger} y={4}>
        <Ledger facts={facts} width={page} height={height - 8} />
      </At>
      {pipeline.outbox && (
        <>
          {isWide && (
            <At x={ledger - 116} y={top + 8}>
              <Garage width={116} height={88} />
              <At x={8} y={81}>
                <Truck />
              </At>
            </At>
          )}
          <At x={ledger - (isWide ? 110 : 105)} y={isWide ? top + 15 : 8}>
            <Tray events={pipeline.outbox} width={104} height={26} />
          </At>
          <Link
            a={facts.store}
            b={pipeline.queue}
            from={isWide ? [ledger - 119, middle] : [ledger - 42, 36]}
            to={isWide ? [belt + length + 2, middle] : [ledger - 42, top - 2]}
            messages={events}
            hasLabel={false}
          />
        </>
      )}
      <At x={belt} y={top}>
        <Belt
          pipeline={stuck ?? pipeline}
          width={length}
          height={98}
          slots={isWide ? 4 : 2}
          isUnseen={false}
        />
      </At>
      <At x={4} y={top}>
        <Board
          pipeline={pipeline}
          sum={sumOf(facts)}
          time={time}
          width={board}
          height={98}
          isStuck={stuck !== null}
          noteShift={isWide ? 16 : undefined}
        />
        {isDown && pipeline.verdict === "right" && (
          <Chip
            y={-17}
            anchor="start"
            text={isWide ? "✓ matches the log" : "✓ right"}
            hue="good"
            look="solid"
          />
        )}
      </At>
      <Link
        a={pipeline.queue}
        b={pipeline.view}
        from={[belt - 2, middle]}
        to={[board + 6, middle]}
        messages={messages}
        hasLabel={false}
      />
    </>
  );
}
