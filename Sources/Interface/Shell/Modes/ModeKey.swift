import EngineAPI
import Rendering

/// A key binding: the keys, their help and their handler.
///
///     ModeKey([.tab], hint: KeyHint("Tab", "undo")) { _, _ in .run("\\undo", isSilent: false) }
///
/// A handler must not change an engine. It returns a command, which runs as if it had been typed.
package struct ModeKey {
  /// Returns nil to pass the key on.
  package typealias Handler = (ScreenKey, Screen) -> KeyResponse?

  /// Its row in the list that `?` shows.
  let help: KeyHint?
  /// Its entries in the key line.
  let hints: (Screen) -> [KeyHint]
  let respond: Handler

  /// - Parameters:
  ///   - keys: nil if the handler selects the keys itself.
  ///   - hint: an entry of the key line that is always shown.
  ///   - hints: entries that depend on the state.
  package init(
    _ keys: [ScreenKey]? = nil, hint: KeyHint? = nil, help: KeyHint? = nil,
    respond: @escaping Handler, hints: @escaping (Screen) -> [KeyHint] = { _ in [] }
  ) {
    self.help = help
    self.hints = { (hint.map { [$0] } ?? []) + hints($0) }
    self.respond = { key, screen in keys?.contains(key) == false ? nil : respond(key, screen) }
  }

  /// Entries of the key line without a handler, for commands or for keys that are bound elsewhere.
  package static func hints(_ hints: @escaping (Screen) -> [KeyHint]) -> ModeKey {
    ModeKey([], respond: { _, _ in nil }, hints: hints)
  }

  /// Esc, which types the command that ends a mode. It applies only to the innermost mode, and not
  /// while a script is played, where Esc leaves the script.
  package static func escape(from mode: any Mode, typing command: String) -> ModeKey {
    ModeKey([.escape]) { _, screen in
      screen.modes.first === mode && screen.playedScript == nil
        ? .run(command, isSilent: false) : nil
    }
  }
}

/// The names of keys, or a command, and what they do.
package struct KeyHint {
  /// Where a hint goes in the key line. Hints of one rank keep the order of the stack.
  package enum Rank: Comparable {
    case leading, usual, exit
    /// It ends the line, so the modes below add nothing.
    case last
  }

  let keys: String
  let effect: String
  let rank: Rank

  package init(_ keys: String, _ effect: String, _ rank: Rank = .usual) {
    self.keys = keys
    self.effect = effect
    self.rank = rank
  }
}

extension [ModeKey] {
  /// The response of the first binding that takes a key.
  func respond(to key: ScreenKey, on screen: Screen) -> KeyResponse? {
    for binding in self {
      if let response = binding.respond(key, screen) { return response }
    }
    return nil
  }

  /// The key line. Hints that do not fit are omitted, except for the last two.
  func line(on screen: Screen) -> FigureText {
    var hints = flatMap { $0.hints(screen) }
    if let end = hints.firstIndex(where: { $0.rank == .last }) {
      hints.removeSubrange((end + 1)...)
    }
    hints.sort { $0.rank < $1.rank }
    let columns = screen.size.columns
    func line() -> FigureText {
      let texts = hints.map { "\($0.keys, .accent) \($0.effect, .dim)" as FigureText }
      return " \(FigureText(joining: texts, separator: columns < 100 ? "  " : "   "))"
    }
    while hints.count > 2, TextWidth.columns(of: line().plain) > columns {
      hints.remove(at: hints.count - 3)
    }
    return line()
  }
}
