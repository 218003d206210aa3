/** Words instructions for the learner's device, so that text only ever has to say “click.” */

/** Matches a mouse verb, or an HTML tag, whose attributes have to stay as they are. “Click!” is a sound. */
const MOUSE_VERB = /<[^>]*>|\b(?:[Rr]ight-click|click|Click(?!!))\b/g;
const TOUCH_VERBS: Readonly<Record<string, string>> = {
  Click: "Tap",
  click: "tap",
  "Right-click": "Long-press",
  "right-click": "long-press",
};

/** Returns plain text or HTML with “tap” and “long-press” in place of “click” and “right-click.” */
export function withTouchVerbs(text: string): string {
  return text.replaceAll(MOUSE_VERB, (match) => TOUCH_VERBS[match] ?? match);
}
