import EngineAPI

/// Interactive support for typing a request at the prompt.
extension SearchSession: PromptSupport {
  private static let bodyWords =
    [
      "query", "aggs", "sort", "from", "size", "_source", "highlight", "fields", "suggest",
      "post_filter", "must", "should", "must_not", "filter", "properties", "mappings", "settings",
      "type", "analyzer", "field", "doc", "script", "index", "order",
    ] + QueryCompiler.names

  func tokens(in text: String) -> [Token] {
    let bytes = Array(text.utf8)
    let method = bytes.prefix { !ASCII.isSpace($0) }
    guard RESTRequest.methods.contains(String(decoding: method, as: UTF8.self)) else {
      return []
    }
    var tokens = [Token(0..<method.count, .keyword)]
    var position = method.count
    // The URL ends at whitespace or at the end of the line.
    while position < bytes.count, bytes[position] == 0x20 { position += 1 }
    let start = position
    while position < bytes.count, !ASCII.isSpace(bytes[position]) { position += 1 }
    if position > start { tokens.append(Token(start..<position, .identifier)) }
    while position < bytes.count {
      let begin = position
      if bytes[position] == UInt8(ascii: "\"") {
        position += 1
        while position < bytes.count, bytes[position] != UInt8(ascii: "\"") {
          position += bytes[position] == UInt8(ascii: "\\") ? 2 : 1
        }
        position = min(position + 1, bytes.count)
        let isName = bytes[position...].first { !ASCII.isSpace($0) } == UInt8(ascii: ":")
        tokens.append(Token(begin..<position, isName ? .identifier : .string))
      } else if ASCII.isDigit(bytes[position]) {
        while position < bytes.count, ASCII.isDigit(bytes[position]) || bytes[position] == 0x2E {
          position += 1
        }
        tokens.append(Token(begin..<position, .number))
      } else {
        position += 1
      }
    }
    return tokens
  }

  func completions(in text: String, at offset: Int) -> CompletionList {
    let bytes = Array(text.utf8.prefix(offset))
    var start = bytes.count
    while start > 0, !ASCII.isSpace(bytes[start - 1]), !"/\"{,?&=".utf8.contains(bytes[start - 1]) {
      start -= 1
    }
    let typed = String(decoding: bytes[start...], as: UTF8.self)
    let before = start > 0 ? bytes[start - 1] : 0
    let candidates: [CompletionList.Candidate]
    switch before {
    case 0: candidates = ["GET", "POST", "PUT", "DELETE", "HEAD"].map { .init($0 + " /") }
    case UInt8(ascii: "/"):
      let names = engine.catalog.indices.values.flatMap { [$0.name] + $0.aliases.keys }
      candidates =
        Set(names).sorted().map { .init($0, summary: "index") }
        + Router.shared.paths.map { .init($0, summary: "") }
    case UInt8(ascii: "\""):
      let fields = Set(engine.catalog.indices.values.flatMap { $0.mapping.fields.keys }).sorted()
      candidates = fields.map { .init($0, summary: "field") } + Self.bodyWords.map { .init($0) }
    default: candidates = []
    }
    let found = candidates.filter { $0.text.hasPrefix(typed) && $0.text != typed }
    return CompletionList(
      replaced: start..<bytes.count, candidates: Array(found.prefix(200)),
      isTruncated: found.count > 200)
  }

  func hint(after text: String) -> String? {
    let words = text.split(separator: " ")
    guard words.count == 1, let method = words.first, !text.hasSuffix("/") else { return nil }
    switch method {
    case "GET": return (text.hasSuffix(" ") ? "" : " ") + "/INDEX/_search {\"query\": …}"
    case "PUT": return (text.hasSuffix(" ") ? "" : " ") + "/INDEX/_doc/ID {…}"
    default: return nil
    }
  }
}
