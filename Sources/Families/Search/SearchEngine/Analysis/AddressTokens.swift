import Core

/// The `uax_url_email` tokenizer: the standard tokens, with URLs and email addresses kept whole.
///
/// **Differs:** Lucene recognizes all of IANA's top-level domains. Without a scheme, only the
/// country codes and the common generic domains are recognized here.
struct AddressTokens {
  private let text: UnsafeBufferPointer<UInt8>

  static func tokenizer(lengthMax: Int) -> Tokenizer {
    .slicing { text, meter, add in
      let scanner = AddressTokens(text: text)
      var consumed = 0
      func emit(_ word: Range<Int>) {
        // The address may start with punctuation that is not part of a word, as in `+1@a.com`.
        var start = word.lowerBound
        while start > consumed, word.lowerBound - start < 64, Self.isLocal(text[start - 1]) {
          start -= 1
        }
        let limit = text.offset(word.lowerBound, advancedBy: scanner.mayStart(word) ? lengthMax : 0)
        var best = (range: word, type: "")
        if let end = scanner.emailEnd(from: start, limit), end >= word.upperBound {
          best = (start..<end, "<EMAIL>")
        } else if let end = scanner.urlEnd(from: word.lowerBound, limit), end >= word.upperBound {
          best = (word.lowerBound..<end, "<URL>")
        }
        _ = add(best.range, best.type.isEmpty ? StandardWords.type(of: text[word]) : best.type)
        consumed = best.range.upperBound
      }
      StandardWords.forEach(in: text, lengthMax: lengthMax) { word in
        guard word.upperBound > consumed, meter.reserve(0) else { return }
        guard word.lowerBound < consumed else { return emit(word) }
        let base = consumed
        let rest = UnsafeBufferPointer(rebasing: text[base..<word.upperBound])
        StandardWords.forEach(in: rest, lengthMax: lengthMax) { part in
          if base + part.lowerBound >= consumed {
            emit(base + part.lowerBound..<base + part.upperBound)
          }
        }
      }
    }
  }

  /// A quick check for a possible address. Most words are followed by a space and have no dot.
  private func mayStart(_ word: Range<Int>) -> Bool {
    word.upperBound < text.count && text[word.upperBound] > 0x20 || text[word].contains(0x2E)
  }

  private static func isAlphanumeric(_ byte: UInt8) -> Bool {
    ASCII.isLetter(byte) || ASCII.isDigit(byte)
  }

  private static func isLocal(_ byte: UInt8) -> Bool {
    isAlphanumeric(byte) || "!#$%&'*+-/=?^_`{|}~".utf8.contains(byte)
  }

  private func skip(_ start: Int, _ limit: Int, while isMember: (UInt8) -> Bool) -> Int {
    (start..<max(start, limit)).first { !isMember(text[$0]) } ?? max(start, limit)
  }

  private func has(_ word: String, at start: Int, _ limit: Int) -> Bool {
    start + word.utf8.count <= limit
      && zip(word.utf8, text[start...]).allSatisfy { $0 == (ASCII.isLetter($1) ? $1 | 0x20 : $1) }
  }

  private func emailEnd(from start: Int, _ limit: Int) -> Int? {
    var offset = start
    while case let end = skip(offset, limit, while: Self.isLocal), end > offset {
      if has("@", at: end, limit) { return hostEnd(from: end + 1, limit, needsKnownDomain: true) }
      guard has(".", at: end, limit) else { break }
      offset = end + 1
    }
    return nil
  }

  /// The end of the longest host name.
  private func hostEnd(from start: Int, _ limit: Int, needsKnownDomain: Bool) -> Int? {
    var (offset, best, octetCount): (Int, Int?, Int) = (start, nil, 0)
    while offset < limit, Self.isAlphanumeric(text[offset]) {
      var end = skip(offset, limit) { Self.isAlphanumeric($0) || $0 == 0x2D }
      while text[end - 1] == 0x2D { end -= 1 }
      let name = String(decoding: text[offset..<end], as: UTF8.self).lowercased()
      if !needsKnownDomain || offset > start && Self.domains.contains(name[...]) { best = end }
      octetCount = UInt8(name) == nil ? .min : octetCount + 1
      if octetCount == 4 { best = end }
      guard has(".", at: end, limit) else { break }
      offset = end + 1
    }
    return best
  }

  private func urlEnd(from start: Int, _ limit: Int) -> Int? {
    let scheme = ["http://", "https://", "ftp://", "file://"].first { has($0, at: start, limit) }
    var offset = start + (scheme?.utf8.count ?? 0)
    if scheme != nil {
      let login = skip(offset, limit) {
        Self.isAlphanumeric($0) || "-_.!~*'()%;?&=:".utf8.contains($0)
      }
      if login > offset, has("@", at: login, limit) { offset = login + 1 }
    }
    if let end = hostEnd(from: offset, limit, needsKnownDomain: scheme == nil) {
      offset = end
    } else if scheme != "file://" {
      return nil
    }
    if has(":", at: offset, limit), case let end = skip(offset + 1, limit, while: ASCII.isDigit),
      end > offset + 1
    {
      offset = min(end, offset + 6)
    }
    guard scheme != "ftp://" || has("/", at: offset, limit) else { return nil }
    for mark in ["/", "?", "#"] where has(mark, at: offset, limit) {
      offset += 1
      let marks = mark == "/" ? "-_.~;:@&=/" : "-_.~;:@&=/?$+!*'(),"
      while offset < limit {
        let isEscape =
          text[offset] == 0x25 && offset + 2 < limit
          && text[offset + 1...offset + 2].allSatisfy {
            Unicode.Scalar($0).properties.isASCIIHexDigit
          }
        guard isEscape || Self.isAlphanumeric(text[offset]) || marks.utf8.contains(text[offset])
        else { break }
        offset += 1
      }
    }
    return offset
  }

  private static let domains = Set(
    """
    academy aero agency app art asia biz blog business cafe cat center city click cloud club com
    company coop design dev digital edu email events expert global google gov group guru health help
    info int jobs life link live media mil mobi museum name net network news one online org page
    photo post press pro run school services shop site social software solutions space store studio
    support systems team tech tel today tools top travel tv video website wiki work world xxx xyz
    zone
    ac ad ae af ag ai al am ao aq ar as at au aw ax az ba bb bd be bf bg bh bi bj bm bn bo br bs bt
    bv bw by bz ca cc cd cf cg ch ci ck cl cm cn co cr cu cv cw cx cy cz de dj dk dm do dz ec ee eg
    er es et eu fi fj fk fm fo fr ga gb gd ge gf gg gh gi gl gm gn gp gq gr gs gt gu gw gy hk hm hn
    hr ht hu id ie il im in io iq ir is it je jm jo jp ke kg kh ki km kn kp kr kw ky kz la lb lc li
    lk lr ls lt lu lv ly ma mc md me mg mh mk ml mm mn mo mp mq mr ms mt mu mv mw mx my mz na nc ne
    nf ng ni nl no np nr nu nz om pa pe pf pg ph pk pl pm pn pr ps pt pw py qa re ro rs ru rw sa sb
    sc sd se sg sh si sj sk sl sm sn so sr ss st su sv sx sy sz tc td tf tg th tj tk tl tm tn to tr
    tt tw tz ua ug uk us uy uz va vc ve vg vi vn vu wf ws ye yt za zm zw
    """.split(whereSeparator: \.isWhitespace))
}
