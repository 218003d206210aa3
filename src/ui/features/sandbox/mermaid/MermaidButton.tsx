export function MermaidButton() {
  return null;
}
