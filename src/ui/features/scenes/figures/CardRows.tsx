import { Fragment, useLayoutEffect, type SyntheticEvent } from "react";
import { readSvg } from "../../../../loading/download.ts";
import type { Card, CardLink, Cards, Token } from "../../../../worker/messages/frame.ts";
import { siteUrl } from "../../../components/address.ts";
import { useInPhase, usePage } from "../../../components/lab-context.ts";
import styles from "./CardRows.module.css";
import { colors, isPlain } from "./colors.ts";
import { usePaneGrowth } from "./use-pane-growth.ts";

const SIGN_NAMES: Partial<Record<CardLink["sign"], string>> = {
  to: "leads to",
  from: "is pointed to by",
  broken: "has no valid link to",
};

const UNSIZED = { minWidth: "", minHeight: "" };

/** Draws a `cards` figure as a grid. Column 1 holds the rows' labels, and the others alternate between cards and links. */
export function CardRows({ figure }: { readonly figure: Cards }) {
  const grid = useSteadyCards();
  return (
    <div ref={grid} className={styles.grid} data-close-up>
      {figure.rows.map(({ label, cards }, row) => (
        <Fragment key={row}>
          {label !== undefined && (
            <b className={styles.label} style={{ gridArea: `${row + 1} / 1` }}>
              {label}
            </b>
          )}
          {cards.map(
            (card, i) =>
              card && (
                <Fragment key={i}>
                  {card.link && <Link link={card.link} area={`${row + 1} / ${2 * i + 2}`} />}
                  <OneCard card={card} area={`${row + 1} / ${2 * i + 3}`} />
                </Fragment>
              ),
          )}
        </Fragment>
      ))}
    </div>
  );
}

/** Lets the grid's cards grow but not shrink while the run plays, so that changing contents don't shake them. */
function useSteadyCards() {
  const grid = usePaneGrowth<HTMLDivElement>(1.6);
  const isPlaying = useInPhase("playing");
  useLayoutEffect(() => {
    const cards = [...grid.current!.querySelectorAll<HTMLElement>("[data-card]")];
    const sizes = cards.map((card) =>
      isPlaying
        ? { minWidth: `${card.offsetWidth}px`, minHeight: `${card.offsetHeight}px` }
        : UNSIZED,
    );
    for (const [i, { style }] of cards.entries()) Object.assign(style, sizes[i]);
  });
  return grid;
}

function Link({ link, area }: { readonly link: CardLink; readonly area: string }) {
  const name = SIGN_NAMES[link.sign];
  return (
    <div className={styles.link} style={{ gridArea: area }} data-sign={link.sign}>
      {link.text !== undefined && <small>{link.text}</small>}
      {name ? (
        <i>
          <span className="hidden">{name}</span>
        </i>
      ) : (
        <b>{link.sign}</b>
      )}
    </div>
  );
}

function OneCard({ card, area }: { readonly card: Card; readonly area: string }) {
  const { title, emblem, value, fields, tokens, meter, stamp } = card;
  return (
    <div
      className={styles.card}
      style={{ ...(!isPlain(card) && colors(card)), gridArea: area }}
      data-card
      data-look={card.state}
      data-severity={card.severity}
    >
      {title !== undefined && <b className={styles.title}>{title}</b>}
      <div className={styles.body}>
        {(emblem !== undefined || value !== undefined) && (
          <div className={styles.main}>
            {emblem !== undefined && <Emblem name={emblem} />}
            {value !== undefined && <b>{value}</b>}
          </div>
        )}
        {fields && (
          <dl className={styles.fields}>
            {fields.map((field, i) => (
              <Fragment key={i}>
                <dt>{field.label}</dt>
                <dd>
                  <Chip token={field} />
                </dd>
              </Fragment>
            ))}
          </dl>
        )}
        {tokens && (
          <div
            className={styles.tokens}
            style={{
              ["--per-line" as string]: Math.min(tokens.length || 1, card.tokensPerLine ?? 6),
            }}
          >
            {tokens.map((token, i) => (
              <Chip key={`${i} ${token.state === "open"}`} token={token} />
            ))}
          </div>
        )}
        {meter && <Meter {...meter} />}
      </div>
      {stamp !== undefined && (
        <b key={stamp} className={styles.stamp}>
          {stamp}
        </b>
      )}
    </div>
  );
}

function Chip({ token }: { readonly token: Token }) {
  const { text, emblem } = token;
  return (
    <span
      className={styles.chip}
      style={colors(token)}
      data-plain={isPlain(token)}
      data-look={token.state}
      data-severity={token.severity}
      data-kind={text !== undefined ? "text" : emblem !== undefined ? "picture" : "dot"}
    >
      {emblem !== undefined && <Emblem name={emblem} />}
      {text}
    </span>
  );
}

function Meter({ value, max, threshold }: NonNullable<Card["meter"]>) {
  const percent = (amount: number) => `${100 * Math.min(1, Math.max(0, amount / max))}%`;
  return (
    <div className={styles.meter}>
      <span className="hidden">{`${Math.round(value)} of ${Math.round(max)}`}</span>
      <i style={{ width: percent(value) }} />
      {threshold !== undefined && <hr style={{ left: percent(threshold) }} />}
    </div>
  );
}

function Emblem({ name }: { readonly name: string }) {
  const file = usePage(
    ({ manifest, level }) => (level === "five" && manifest?.childNames?.[`emblem ${name}`]) || name,
  );
  return (
    <img
      key={file}
      src={siteUrl(`emblems/${file}.svg`)}
      alt=""
      draggable={false}
      onError={reload}
    />
  );
}

/** Hides a picture that was lost, and shows it once another download succeeds. */
function reload({ currentTarget: image }: SyntheticEvent<HTMLImageElement>): void {
  const { src, style } = image;
  style.visibility = "hidden";
  if (src.startsWith("data:")) return;
  const show = (url: string): void => {
    image.src = url;
    style.visibility = "";
  };
  readSvg(src).then(show, () => undefined);
}
