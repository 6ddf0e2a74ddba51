/// Completion, syntax hints and highlighting that are derived from a family's manual.
///
///     var promptSupport: (any PromptSupport)? { ManualPrompt(manual) }
public final class ManualPrompt: PromptSupport {
  private let pages: [ManualPage]

  public init(_ manual: Manual) { pages = manual.pages }

  public func completions(in text: String, at offset: Int) -> CompletionList {
    let typed = String(decoding: text.utf8.prefix(offset), as: UTF8.self)
    let found = pages.filter { Self.hasPrefix($0.name, typed) && $0.name.count > typed.count }
    return CompletionList(
      replaced: 0..<offset, candidates: found.map { .init($0.name, summary: $0.summary) })
  }

  public func hint(after text: String) -> String? {
    let typed = text.last == " " ? String(text.dropLast()) : text
    guard let page = page(for: typed), page.name.count == typed.count, !page.syntax.isEmpty else {
      return nil
    }
    return text.count > typed.count ? page.syntax : " " + page.syntax
  }

  public func tokens(in text: String) -> [Token] {
    page(for: text).map { [Token(0..<$0.name.utf8.count, .keyword)] } ?? []
  }

  /// The page with the longest command name that is a prefix of `text`.
  private func page(for text: String) -> ManualPage? {
    pages.filter { page in
      let rest = text.dropFirst(page.name.count)
      return Self.hasPrefix(text, page.name) && (rest.isEmpty || rest.first == " ")
    }
    .max { $0.name.count < $1.name.count }
  }

  private static func hasPrefix(_ text: String, _ prefix: String) -> Bool {
    text.lowercased().hasPrefix(prefix.lowercased())
  }
}
