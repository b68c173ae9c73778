/** A link from any view to a lesson. The shell provides the player. An exported page has no lessons. */
import { GraduationCap } from "lucide-react";
import { createContext, use } from "react";
import { useLab } from "./store.ts";
import { Link } from "./ui/event-parts.tsx";

export const LessonPlayer = createContext<((ids: readonly string[]) => Promise<void>) | null>(null);

export function LessonLink({ id, title }: { readonly id: string; readonly title: string }) {
  const play = use(LessonPlayer);
  const isPage = useLab((state) => state.isPage);
  if (play === null || isPage) return null;
  return (
    <Link onClick={() => void play([id])}>
      <GraduationCap aria-hidden /> {title}
    </Link>
  );
}
