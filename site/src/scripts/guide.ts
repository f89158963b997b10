// A guide: the bytes of a step light up as you read it, and exercises are checked.
import { startExercises } from "../guides/exercise/form.ts";
import { messagesOf } from "./fields.ts";
import { isOnScreen } from "./follow.ts";

const messages = new Map(messagesOf(document).map((message) => [message.id, message]));
const steps = new IntersectionObserver(
  (seen) => {
    for (const { isIntersecting, target } of seen) {
      if (!isIntersecting) continue;
      const { a, e } = (target as HTMLElement).dataset;
      messages.get(target.closest<HTMLElement>("[data-m]")!.dataset.m!)!.select({ start: Number(a), end: Number(e) });
      copyHiddenBytes(target);
    }
  },
  { rootMargin: "-35% 0px -60% 0px" },
);
for (const step of document.querySelectorAll(".step")) steps.observe(step);

document.addEventListener("click", ({ target }) => {
  const step = (target as HTMLElement).closest(".step");
  if (step) copyHiddenBytes(step);
});

/** If the bytes that a step lights up are out of sight, the step shows its own copy. */
function copyHiddenBytes(step: Element): void {
  const bytes = step.closest(".talks")!.querySelectorAll<HTMLElement>(".layout .f:is(.lit, .in)");
  if (bytes.length === 0 || ![...bytes].every(isOnScreen)) step.classList.add("far");
}

startExercises(document);
