import EngineAPI

/// Parses a command such as `curl -X POST localhost:9200/products/_search -H … -d '{…}'`, as found
/// in documentation. Nothing is sent over the network.
enum CurlCommand {
  private static let dataOptions: Set<String> = [
    "-d", "--data", "--data-binary", "--data-raw", "--json", "--data-ascii", "--data-urlencode",
  ]

  /// Options that take a value and are ignored.
  private static let ignoredOptions: Set<String> = [
    "-H", "--header", "-u", "--user", "-o", "--output", "--cacert", "-m", "--max-time", "-w",
    "--write-out", "-E", "--cert", "--key", "-A", "--user-agent", "--connect-timeout",
  ]

  /// Splits combined short options and their value: `-sXPOST` becomes `-s -X POST`.
  private static func options(in word: String) -> [String] {
    guard word.hasPrefix("-"), !word.hasPrefix("--"), word.count > 2 else { return [word] }
    var options: [String] = []
    for index in word.indices.dropFirst() {
      let option = "-\(word[index])"
      options.append(option)
      if option == "-X" || dataOptions.contains(option) || ignoredOptions.contains(option) {
        let value = word[word.index(after: index)...]
        return value.isEmpty ? options : options + [String(value)]
      }
    }
    return options
  }

  /// The files that a command uploads, as in `--data-binary @accounts.json`.
  static func files(of text: [UInt8]) -> [String] {
    let words = words(of: text).flatMap(options)
    return zip(words, words.dropFirst()).compactMap { option, value in
      dataOptions.contains(option) && value.hasPrefix("@") ? String(value.dropFirst()) : nil
    }
  }

  static func request(_ text: ArraySlice<UInt8>, _ files: [AttachedFiles.File])
    throws(SearchError) -> RESTRequest
  {
    let words = words(of: Array(text)).flatMap(options)
    var (method, address, body): (String?, String?, [UInt8]?) = (nil, nil, nil)
    var isQuery = false
    var index = 1
    func value() -> String {
      index += 1
      return index < words.count ? words[index] : ""
    }
    while index < words.count {
      let word = words[index]
      switch word {
      case "-X", "--request": method = value()
      case _ where dataOptions.contains(word):
        let data = value()
        let file = files.first { data == "@" + $0.name }
        guard file != nil || !data.hasPrefix("@") else {
          throw SearchError("usage", "the file '\(data.dropFirst())' does not exist")
        }
        // Multiple data options are joined with `&`, like form fields.
        let own = file?.content ?? Array((word == "--data-urlencode" ? encoded(data) : data).utf8)
        body = body.map { $0 + [UInt8(ascii: "&")] + own } ?? own
      case _ where ignoredOptions.contains(word): _ = value()
      case "-I", "--head": method = "HEAD"
      case "-G", "--get": isQuery = true
      case "--url": address = value()
      default: if !word.hasPrefix("-") { address = word }
      }
      index += 1
    }
    guard let address else {
      throw SearchError("usage", "curl needs an address: curl localhost:9200/_search")
    }
    let hasScheme = address.hasPrefix("http://") || address.hasPrefix("https://")
    var target = hasScheme ? address : "http://" + address
    if isQuery {
      target += (target.contains("?") ? "&" : "?") + String(decoding: body ?? [], as: UTF8.self)
      (method, body) = (method ?? "GET", nil)
    }
    return RESTRequest(
      method: (method ?? (body == nil ? "GET" : "POST")).uppercased(),
      address: target, body: body ?? [])
  }

  /// Percent-encodes the value: `q=a b` becomes `q=a%20b`.
  private static func encoded(_ data: String) -> String {
    guard let mark = data.firstIndex(of: "=") else { return PercentText.encoded(data) }
    return data[...mark] + PercentText.encoded(String(data[data.index(after: mark)...]))
  }

  /// Splits a command into words as a shell does, up to a pipe, redirection or separator.
  static func words(of text: [UInt8]) -> [String] {
    var words: [String] = []
    var word: [UInt8]?
    var quote: UInt8?
    var index = 0
    while index < text.count {
      let byte = text[index]
      index += 1
      if let open = quote {
        if byte == open {
          quote = nil
        } else if byte == UInt8(ascii: "\\"), open == UInt8(ascii: "\""), index < text.count,
          "\"\\$`".utf8.contains(text[index])
        {
          word?.append(text[index])
          index += 1
        } else {
          word?.append(byte)
        }
      } else if byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\"") {
        quote = byte
        word = word ?? []
      } else if byte == UInt8(ascii: "\\"), index < text.count {
        if text[index...].starts(with: "\r\n".utf8) { index += 1 }
        if text[index] != 0x0A { word = (word ?? []) + [text[index]] }
        index += 1
      } else if "|<>;".utf8.contains(byte) || byte == UInt8(ascii: "&") && word == nil {
        // In `2>/dev/null`, the number is a file descriptor and not an argument.
        if byte != UInt8(ascii: "|"), byte != UInt8(ascii: ";"),
          word?.allSatisfy(ASCII.isDigit) == true
        {
          word = nil
        }
        break
      } else if ASCII.isSpace(byte) {
        if let done = word { words.append(String(decoding: done, as: UTF8.self)) }
        word = nil
      } else {
        word = (word ?? []) + [byte]
      }
    }
    if let done = word { words.append(String(decoding: done, as: UTF8.self)) }
    return words
  }
}
