import type { ReactNode } from "react";
import type { Kind } from "../../../sandbox/design/kinds.ts";

const tint = (color: string) => `color-mix(in srgb, var(--${color}) 22%, var(--surface))`;
const BLUE = "var(--term-1)";

function person(x: number, y: number, scale: number, shirt: string, hair: string) {
  return (
    <g transform={`translate(${x} ${y}) scale(${scale})`}>
      <path d="M-10 20v-3q0-8 10-8t10 8v3z" fill={`var(--${shirt})`} />
      <circle r="8" fill="#e0a97e" />
      <path d="M-8 0a8 8 0 0 1 16 0q-5-1-8-4q-3 3-8 4z" fill={hair} stroke="none" />
      <path d="M-3 2v.1M3 2v.1" stroke="#1b1f24" strokeWidth="1.8" />
    </g>
  );
}

function cylinder(x: number, y: number, scale: number, color = "term-1") {
  return (
    <g transform={`translate(${x} ${y}) scale(${scale})`} strokeWidth={1.2 / scale}>
      <path d="M-16-9v18a16 6 0 0 0 32 0v-18" fill={tint("term-1")} />
      <ellipse cy="-9" rx="16" ry="6" fill={tint(color)} />
    </g>
  );
}

function machine(inside: ReactNode) {
  return (
    <>
      <rect x="8" y="3" width="40" height="30" rx="4" fill="var(--raised)" />
      <path d="M8 12h40" />
      <circle cx="42" cy="7.6" r="1.8" fill="var(--holds)" stroke="none" />
      {inside}
    </>
  );
}

function blocks(xs: readonly number[], y: number, width: number, height: number) {
  return xs.map((x) => (
    <rect key={x} {...{ x, y, width, height }} rx="2" fill={BLUE} stroke="none" />
  ));
}

const PICTURES: Readonly<Record<Kind, ReactNode>> = {
  users: (
    <>
      {person(15, 12, 0.85, "term-8", "#3a2f2a")}
      {person(41, 12, 0.85, "term-2", "#3a2f2a")}
      {person(28, 14, 1, "term-6", "#b5651d")}
    </>
  ),
  cdn: (
    <>
      <circle cx="28" cy="18" r="16" fill={tint("term-8")} />
      <path
        d="M28 2c-11 8-11 24 0 32c11-8 11-24 0-32v32M14 12h28M14 24h28"
        stroke="var(--term-8)"
      />
    </>
  ),
  gateway: (
    <>
      <path d="M12 34v-23l16-9l16 9v23z" fill={tint("term-6")} />
      <path d="M20 34v-11a8 8 0 0 1 16 0v11M20 25h16" />
    </>
  ),
  balancer: (
    <>
      <circle cx="28" cy="18" r="16" fill={tint("term-6")} />
      <path
        d="M18 18h20m-3-3l3 3l-3 3M23 18q5-1 10-8m-4 0h4v4M23 18q5 1 10 8m-4 0h4v-4"
        stroke="var(--term-6)"
        strokeWidth="1.8"
      />
    </>
  ),
  service: machine(blocks([13, 24, 35], 18, 8, 9)),
  worker: machine(
    <g stroke={BLUE} strokeWidth="2.6">
      <circle cx="28" cy="22.5" r="3.6" />
      <circle cx="28" cy="22.5" r="6" strokeDasharray="2.4 2.31" strokeLinecap="butt" />
    </g>,
  ),
  cache: (
    <>
      <path d="M15 2v32M22 2v32M28 2v32M34 2v32M41 2v32" />
      <rect x="8" y="6" width="40" height="24" rx="4" fill={tint("term-8")} />
      <path d="M30 10l-8 9h5l-1 7l8-10h-5z" fill="var(--term-8)" stroke="none" />
    </>
  ),
  queue: (
    <>
      <path d="M7 9h42M7 27h42" />
      {blocks([21, 28, 35, 42], 12, 5, 12)}
    </>
  ),
  log: (
    <>
      {blocks([7, 18, 29, 40], 6, 9, 10)}
      {blocks([7, 18, 29], 20, 9, 10)}
    </>
  ),
  registry: (
    <>
      <rect x="14" y="2" width="28" height="32" rx="4" fill={tint("term-3")} />
      <path d="M25 10h11M25 18h11M25 26h11" />
      <path d="M20 10v.1M20 18v.1M20 26v.1" stroke="var(--holds)" strokeWidth="3.5" />
    </>
  ),
  external: (
    <path d="M16 31a9 9 0 0 1-1-18a13 13 0 0 1 25-1a9.5 9.5 0 0 1 0 19z" fill={tint("term-4")} />
  ),
  sql: cylinder(28, 18, 1),
  quorum: (
    <>
      <ellipse cx="28" cy="20" rx="15" ry="12" />
      {cylinder(28, 9, 0.5)}
      {cylinder(14, 26, 0.5)}
      {cylinder(42, 26, 0.5)}
    </>
  ),
  raft: (
    <>
      {cylinder(12, 26, 0.5)}
      {cylinder(44, 26, 0.5)}
      {cylinder(28, 23, 0.7, "leader")}
      <path d="M22 11l-1-8l4 3l3-5l3 5l4-3l-1 8z" fill="var(--leader)" stroke="none" />
    </>
  ),
  region: (
    <rect x="8" y="4" width="40" height="28" rx="7" fill={tint("term-3")} strokeDasharray="4 3" />
  ),
};

/** A small picture of a kind of component, in the style of the canvas. */
export function KindPicture({ kind }: { readonly kind: Kind }) {
  return (
    <svg
      aria-hidden="true"
      viewBox="0 0 56 36"
      fill="none"
      stroke="var(--edge)"
      strokeWidth="1.2"
      strokeLinecap="round"
      strokeLinejoin="round"
    >
      {PICTURES[kind]}
    </svg>
  );
}
