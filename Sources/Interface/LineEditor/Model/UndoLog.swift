/// The earlier states of one statement, newest last.
///
/// Consecutively typed characters form one step, so that undo removes a word instead of a letter.
struct UndoLog {
  static let stepCountMax = 500
  /// The maximum total size of all saved states, in code points.
  static let sizeMax = 1 << 20

  private var states: [EditBuffer] = []
  private var current = EditBuffer()
  private var size = 0

  /// Records the buffer's state after a command.
  mutating func record(_ buffer: EditBuffer) {
    defer { current = buffer }
    guard buffer.scalars != current.scalars, !continuesWord(buffer) else { return }
    states.append(current)
    size += current.scalars.count
    while states.count > Self.stepCountMax || (size > Self.sizeMax && states.count > 1) {
      size -= states.removeFirst().scalars.count
    }
  }

  /// Undoes the last step.
  /// - Returns: the previous state; nil if there is none.
  mutating func undo() -> EditBuffer? {
    guard let state = states.popLast() else { return nil }
    current = state
    size -= state.scalars.count
    return state
  }

  /// Whether the edit only added one character to the current word or run of whitespace.
  private func continuesWord(_ buffer: EditBuffer) -> Bool {
    guard buffer.scalars.count == current.scalars.count + 1, buffer.cursor == current.cursor + 1,
      current.cursor > 0, !states.isEmpty
    else { return false }
    let before = buffer.scalars[buffer.cursor - 2].properties.isWhitespace
    return before == buffer.scalars[buffer.cursor - 1].properties.isWhitespace
  }
}
