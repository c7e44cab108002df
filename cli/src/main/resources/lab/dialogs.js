/** What opens over the page. Time stands still meanwhile. */

import { html, useEffect, useLayoutEffect, useRef, useState } from "/ui/vendor/htm-preact-standalone.js";
import { ask } from "./player.js";
import { RULES } from "./rules.js";

const MARGIN = 8;

/** Any button in it closes it, and so do Escape and a click beside it. */
export function Dialog({ title, near, onClose, onSubmit, children }) {
  const element = useRef(null);
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog.showModal();
    if (near) {
      const { left, bottom } = near.getBoundingClientRect();
      const within = (wanted, room) => `${Math.max(MARGIN, Math.min(wanted, room - MARGIN))}px`;
      const { clientWidth, clientHeight } = document.documentElement;
      Object.assign(dialog.style, { margin: 0, left: within(left, clientWidth - dialog.offsetWidth), top: within(bottom + MARGIN, clientHeight - dialog.offsetHeight) });
    }
  }, []);
  const close = () => element.current.close();
  return html`<dialog ref=${element} class=${near ? "menu" : ""} aria-label=${title} onClose=${onClose} onClick=${({ target }) => target === element.current && close()}>
    <form method="dialog" onSubmit=${onSubmit}>
      <h2>${title}</h2>
      ${children}
      <button type="button" class="quiet close" onClick=${close}>Close</button>
    </form>
  </dialog>`;
}

/** A rule, explained for a student, and the chapter of the manual that has it. */
export function Chapter({ rule, onClose }) {
  const [lines, setLines] = useState([""]);
  const name = `**${rule}.**`;
  useEffect(() => {
    ask("/lab/protocol.md")
      .then((response) => response.text())
      .then((text) => setLines(text.split("\n## ").find((chapter) => chapter.includes(name)).split("\n").filter(Boolean)))
      .catch((failure) => setLines(["", failure.message]));
  }, []);
  const inline = (line) => line.replace(/ \(`\w+`\)/g, "").replace(/\[(.*?)\]\(.*?\)/g, "$1").replaceAll("`", "").split(/\*+/).map((piece, n) => (n % 2 ? html`<b>${piece}</b>` : piece));
  return html`<${Dialog} title="Rule: ${rule}" onClose=${onClose}>
    <p class="at-work">${RULES[rule].explanation}</p>
    <p><b>In Raft:</b> ${RULES[rule].raft}</p>
    <details>
      <summary>The specification's wording</summary>
      <p class="hint">From “${lines[0]}” in docs/protocol.md. N is the number of replicas, W the write quorum, and F = N − W + 1 the fence quorum that an election needs.</p>
      ${lines.slice(1).map((line) => html`<p class=${line.includes(name) ? "at-work" : ""}>${inline(line)}</p>`)}
    </details>
  <//>`;
}

export function LeaveLesson({ player }) {
  const { leaving } = player;
  const stay = () => player.set({ leaving: null });
  return html`<${Dialog} title="Leave the lesson?" onClose=${stay} onSubmit=${({ submitter }) => submitter.value === "leave" && leaving()}>
    <p>This action starts a run of your own from here, with all details shown. You can restart the lesson from the list at the top.</p>
    <p><button value="stay">Stay in the lesson</button> <button class="primary" value="leave">Leave the lesson</button></p>
  <//>`;
}

export function NewStop({ player, onClose }) {
  return html`<${Dialog} title="Add a stop" onClose=${onClose} onSubmit=${({ target }) => player.addStop(target.elements.text.value)}>
    <p class="hint">For anyone who opens your link, playback pauses here and shows your text.</p>
    <p><label>Note or question <textarea name="text" required maxlength="300" rows="3"></textarea></label></p>
    <p><button class="primary">Add</button></p>
  <//>`;
}
