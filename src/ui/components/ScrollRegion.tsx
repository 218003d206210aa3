import type { ComponentPropsWithRef } from "react";

interface ScrollRegionProps extends ComponentPropsWithRef<"div"> {
  readonly label: string;
}

/** A scrollable region. It is focusable, so that keyboard users can scroll it. */
export function ScrollRegion({ label, ...props }: ScrollRegionProps) {
  // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
  return <div role="region" aria-label={label} tabIndex={0} {...props} />;
}
