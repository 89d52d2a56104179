// Looks up the notes of a trace, which are free text about a node: its state from then on, a decision, or a remark.

const TOPIC = {general: 0, file: 1, powerCut: 2, configuration: 3, client: 4};
const NOTE_TITLES = {states: "State", decisions: "Decision", files: "File operation", remarks: "Remark"};

// Returns the key of NOTE_TITLES to which a note belongs.
function noteSort(notes, i) {
  if (notes.isState[i]) return "states";
  if (notes.source[i] > 0) return "decisions";
  return notes.topic[i] === TOPIC.file || notes.topic[i] === TOPIC.powerCut ? "files" : "remarks";
}

// Returns "file:line" for a decision, and "" for anything else.
const sourceOf = (run, kind, i) => (kind === KIND.note ? run.texts[run.notes.source[i]] : "");

function noteWords(run, i) {
  const {notes} = run, text = run.texts[notes.text[i]];
  if (notes.isState[i]) return "state: " + (text || "none");
  return (notes.object[i] < 0 ? "" : `[${objectName(run, notes.object[i])}] `) + text;
}

// Returns what the node of a note had last said about its configuration, or "".
function configurationAt(run, i) {
  const {notes} = run, node = notes.node[i];
  while (i >= 0 && (notes.node[i] !== node || notes.topic[i] !== TOPIC.configuration)) --i;
  return i < 0 ? "" : run.texts[notes.text[i]];
}

// Adds `statesOf[node]`, the rows of the node's states in order, and says which sorts of notes there are.
function readNotes(list, nodes, end) {
  const notes = readLasting(list, () => end);
  notes.statesOf = Array.from({length: nodes + 1}, () => []);
  for (let i = 0; i < notes.count; ++i) if (notes.isState[i]) notes.statesOf[notes.node[i]].push(i);
  notes.hasStates = notes.isState.includes(1);
  notes.hasRemarks = notes.isState.includes(0);
  notes.sorts = new Set(notes.text.map((_, i) => noteSort(notes, i)));
  return notes;
}

// Returns the state text of a node after an event, or "" if it has none.
function stateTextAfter(run, node, event) {
  const {notes} = run, rows = notes.statesOf[node] ?? [];
  const i = rows[firstWhere(rows.length, (k) => notes.e[rows[k]] > event) - 1];
  if (i === undefined || (notes.endEvent[i] >= 0 && notes.endEvent[i] <= event)) return "";
  return run.texts[notes.text[i]];
}

// Returns the state text of a node after an event, together with the state of its process unless that is serving.
function nodeWordsAfter(run, node, event) {
  const n = run.nodeStates, text = stateTextAfter(run, node, event);
  let i = firstWhere(n.count, (k) => n.e[k] > event) - 1;
  while (i >= 0 && n.node[i] !== node) --i;
  const process = i < 0 ? "" : NODE_STATE[n.state[i]];
  if (text === "") return process || "–";
  return process === "" || process === "serving" ? text : `${text} (${process})`;
}

// Returns the whole words with which both texts begin.
function commonWords(a, b) {
  if (b.startsWith(a + " ")) return a;
  const first = a.split(" "), second = b.split(" ");
  const differ = first.findIndex((word, k) => word !== second[k]);
  return differ < 0 ? a : first.slice(0, differ).join(" ");
}
