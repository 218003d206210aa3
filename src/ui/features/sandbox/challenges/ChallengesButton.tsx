export function ChallengesButton() {
  return null;
}
