import { describeMatch } from "../components/alerts.js";
import { formatTime } from "../format.js";
import { REQUIRED_REASON } from "./fields.js";

const DURATIONS = [
  ["1h", "1 hour"],
  ["4h", "4 hours"],
  ["24h", "1 day"],
  ["7d", "7 days"],
];

export function alertActions({ id, rule, labels, acknowledgement, silencedBy }) {
  const subject = `alert ${id}`;
  const acknowledge = {
    label: "Acknowledge",
    subject,
    path: `/alerts/${id}/acknowledge`,
    fields: [{ name: "comment", label: "Comment (optional)" }],
    description: "Shows others that you are working on this alert. It keeps firing, and notifications continue.",
  };
  const silence = {
    label: "Silence",
    subject,
    path: "/silences",
    fields: [{ name: "duration", label: "Duration", options: DURATIONS, affectsDryRun: true }, REQUIRED_REASON],
    body: (values) => ({ rule, labels, ...values }),
    description: `${describeMatch({ rule, labels })} is not delivered to any receiver until the silence ends.`,
    preview: ({ endsAt }) => `The silence would end at ${formatTime(endsAt)}.`,
  };
  return [!acknowledgement && acknowledge, silencedBy.length === 0 && silence];
}

export function endSilence({ id }) {
  return {
    label: "End",
    subject: `silence ${id}`,
    method: "DELETE",
    path: `/silences/${id}`,
    description: "The alerts that this silence has withheld are delivered if they still fire.",
  };
}

export function testReceiver({ id }) {
  return {
    label: "Test",
    subject: `receiver ${id}`,
    path: `/receivers/${id}/test`,
    description: "Sends a warning that fires and resolves at once.",
    failure: ({ error }) => error,
  };
}
