import Rendering

/// How the editor shares the terminal with an ``EditorSurface``.
extension LineEditor {
  /// The surface, while it is open.
  var openSurface: (any EditorSurface)? { surface?.isOpen == true ? surface : nil }

  /// Offers an event to the surface.
  /// - Returns: nil if the editor should handle the event; otherwise the key for libedit, if any.
  func offer(_ event: InputDecoder.Event) -> Unicode.Scalar?? {
    guard let surface = openSurface, let key = screenKey(for: event) else { return nil }
    switch surface.respond(to: key, isLineEmpty: buffer.scalars.isEmpty) {
    case .ignored:
      // Esc is often pressed once too often to leave a pane, and must not eat the next key.
      let isLoneEscape = event == .scalar("\u{1B}") && !decoder.isPartial && !decoder.escapeIsKey
      return isLoneEscape ? .some(nil) : nil
    case .handled: return .some(nil)
    case .draft(let text): return postpone(.replacement(EditBuffer(text)))
    case .run(let command, let isSilent): return enter(command, isSilent: isSilent)
    }
  }

  /// Ends the entry with a command that the user has not typed, and keeps the draft.
  func enter(_ command: String, isSilent: Bool) -> Unicode.Scalar {
    if !isSilent {
      var view = EditorView(prompt: editing.prompt, text: command)
      view.continuationPrompt = editing.continuationPrompt
      view.tokens = editing.assistant.tokens(in: command)
      if let surface = openSurface {
        surface.finish(lines(of: view))
      } else {
        write(painter.erase() + lines(of: view).flatMap { ($0 + "\r\n").utf8 })
      }
    }
    (keptDraft, isEntryFromKey) = (buffer, true)
    return postpone(.entry(command))
  }

  /// The lines of a statement with their colors, not wrapped.
  func lines(of view: EditorView) -> [String] {
    Layout(view, width: .max / 2).rows.map(painter.text(of:))
  }

  func screenKey(for event: InputDecoder.Event) -> ScreenKey? {
    switch event {
    case .screen(let key): key
    case .paste(let text): .paste(text)
    case .command(let command): screenKey(for: command)
    case .scalar("\u{1B}"): .escape
    case .scalar(let scalar):
      KeyBinding.commandByControl[scalar].map(screenKey(for:))
        ?? (scalar.value < 0x20 ? nil : .character(Character(scalar)))
    }
  }

  private func screenKey(for command: EditorCommand) -> ScreenKey? {
    switch command {
    case .moveUp: .up
    case .moveDown: .down
    case .moveLeft: .left
    case .moveRight: .right
    case .olderWithPrefix: .pageUp
    case .newerWithPrefix: .pageDown
    case .moveToLineStart: .home
    case .moveToLineEnd: .end
    case .submit: .enter
    case .complete: .tab
    case .deleteBackward: .backspace
    case .interrupt: .escape
    case .unfoldPaste: editing.fold == nil ? .focus : nil
    default: nil
    }
  }
}
