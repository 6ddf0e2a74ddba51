import EngineAPI
import TextAnalysis

/// Turns English text into numbered word stems.
struct HelpVocabulary {
  private static let stopWords = Set(
    words(
      in: """
        a about am an and any are as at be been by can could did do does for from had has have how \
        i if in into is it its just let like me my need of on or our please s should so some \
        something t than that the their them then there these they this those to use want was way \
        we were what when whether who whom while will wish with would you your
        """))

  /// Everyday words that users and manuals exchange for each other.
  private static let thesaurus = """
    delete remove drop erase wipe clear purge, create make add new define, insert add put store, \
    show see list display print view draw, watch monitor observe visualize animate, \
    change modify update alter edit, find search query lookup, read get fetch retrieve, \
    send publish produce, receive consume subscribe read, run execute, quit exit leave, \
    undo revert rollback, crash kill die fail outage, stop cancel abort interrupt, \
    leader primary master, replica follower secondary standby slave, node server machine broker, \
    row record document, column field attribute property, table collection, \
    database db engine family, query statement command, relationship edge, \
    expire expiry ttl, slow slowest performance, fast faster speed optimize, \
    delay latency lag, lose lost loss, save persist keep, duplicate twice, \
    lesson tutorial course teach learn, exercise practice drill quiz, sample example dummy fake, \
    application app program driver code, folder directory, picture image diagram, \
    choose pick recommend suggest decide, compare diff difference versus vs, \
    concurrent simultaneous parallel, \
    sort order rank, count number many, size big large space, last previous recent latest, \
    user role account, privilege permission access, block wait stuck hang, block lock, \
    index indices, \
    internal inside hood, schema structure, fuzzy typo misspell, repeat rerun again, \
    deterministic reproducible repeatable, completion autocomplete, color colour theme, \
    two second, \
    sum total, average avg, increment counter increase, shortcut hotkey, repair fix heal, \
    write written wrote, recover recovery, memory ram, begin start, truncate cut, \
    message record event, change set, list return, top limit first, continue resume, \
    duplicate distinct, unique distinct, acknowledge ack, near nearby nearest distance, \
    periodically interval
    """

  private var numbersByWord: [String: Int] = [:]
  private var numbersByStem: [[UInt8]: Int] = [:]
  private(set) var synonyms: [Int: [Int]] = [:]

  init() {
    for group in Self.thesaurus.split(separator: ",") {
      let terms: [Int] = add(String(group))
      for term in terms { synonyms[term, default: []] += terms.filter { $0 != term } }
    }
  }

  /// Lowercase words. `insertOne` is two words, but `MongoDB` is one.
  static func words(in text: String) -> [String] {
    var (words, word): ([String], [UInt8]) = ([], [])
    var startsLowercase = false
    for byte in Array(text.utf8) + [0x20] {
      let isUppercase: Bool = byte &- 0x41 < 26
      let isPart: Bool = isUppercase || byte &- 0x61 < 26 || byte &- 0x30 < 10
      if !word.isEmpty, !isPart || isUppercase && startsLowercase {
        words.append(String(decoding: word, as: UTF8.self))
        word.removeAll(keepingCapacity: true)
      } else if word.isEmpty {
        startsLowercase = byte >= 0x61
      }
      if isPart { word.append(byte | 0x20) }
    }
    return words
  }

  static func contentWords(in text: String) -> [String] {
    words(in: text).filter { !stopWords.contains($0) }
  }

  /// The terms of a text, which are added if they are new.
  mutating func add(_ text: String) -> [Int] {
    Self.contentWords(in: text).map { word in
      if let known = numbersByWord[word] { return known }
      let stem: [UInt8] = PorterStemmer.stem(of: Array(word.utf8))
      let number: Int = numbersByStem[stem] ?? numbersByStem.count
      (numbersByStem[stem], numbersByWord[word]) = (number, number)
      return number
    }
  }

  func term(of word: String) -> Int? { numbersByStem[PorterStemmer.stem(of: Array(word.utf8))] }

  func terms(startingWith prefix: String) -> [Int] {
    Set(numbersByWord.filter { $0.key.hasPrefix(prefix) }.values).sorted()
  }

  /// The terms that are one typing error away. A short word is near too many others.
  func terms(near word: String) -> [Int] {
    guard word.utf8.count >= 6 else { return [] }
    let typed: [UInt32] = word.utf8.map(UInt32.init)
    let near = numbersByWord.filter { known, _ in
      known.utf8.first == word.utf8.first && abs(known.utf8.count - typed.count) <= 1
        && EditDistance(countsSwaps: true).between(typed, known.utf8.map(UInt32.init)) == 1
    }
    return Set(near.values).sorted()
  }
}
