import { useEffect } from "react";
import { useLab } from "../components/lab-context.ts";

/** Uses this title for the browser's tab while the component is mounted. Undefined leaves the route's own title. */
export function usePageTitle(title: string | undefined): void {
  const { page } = useLab();
  useEffect(() => {
    page.setState({ pageTitle: title ?? null });
    return () => page.setState({ pageTitle: null });
  }, [page, title]);
}
