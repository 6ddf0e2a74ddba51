extension RaceMode {
  /// Esc leaves only while there is nothing to lose.
  var keys: [ModeKey] { draft.script.isEmpty ? [.escape(from: self, typing: "\\race off")] : [] }
}
