/// Incremental history search (Ctrl-R), which consumes keys until one ends it.
extension LineEditor {
  /// Handles a key during a search.
  /// - Returns: the private key once the search has ended and its result is pending for libedit.
  func continueSearch(_ event: InputDecoder.Event) -> Unicode.Scalar? {
    guard var search = editing.search else { return nil }
    switch event {
    case .paste(let text): search.append(String(text.prefix { $0 != "\n" }))
    case .screen: break
    case .command: return endSearch(search.shown, then: event)
    case .scalar(let scalar):
      switch scalar {
      case "\u{12}": search.findNext(step: -1)
      case "\u{13}": search.findNext(step: 1)
      case "\u{8}", "\u{7F}": search.removeLast()
      case "\u{3}", "\u{7}": return endSearch(search.original)
      case "\u{1B}": return endSearch(search.shown)
      case "\u{0}"..<"\u{20}": return endSearch(search.shown, then: event)
      default: search.append(String(Character(scalar)))
      }
    }
    editing.search = search
    return nil
  }

  private func endSearch(
    _ buffer: EditBuffer, then event: InputDecoder.Event? = nil
  ) -> Unicode.Scalar {
    editing.search = nil
    editing.fold = buffer == editing.lastSeen ? editing.fold : nil
    editing.beginKey()
    if let event { decoder.pushBack(event) }
    return postpone(.replacement(buffer))
  }
}
