import EngineAPI
import Experiments
import Simulation

/// Reads the text after `\load`: a rate, a workload's name, options and a statement.
package struct LoadArguments {
  private static let optionNames = [
    "keys", "skew", "clients", "arrivals", "timeout", "retries", "backoff", "reads", "total",
  ]
  /// The rate of a named workload that has none.
  private static let defaultRate = 20

  /// The options, for completion.
  package static let optionWords = [
    "keys=", "skew=uniform", "skew=zipf", "clients=", "arrivals=even", "arrivals=random",
    "timeout=", "retries=", "backoff=", "reads=leader", "reads=replicas", "total=",
  ]
  package static let workloadWords = Workload.Name.allCases.compactMap {
    $0.rawValue.split(separator: " ").last.map(String.init)
  }

  private var rest: Substring
  private var definition = LoadDefinition()

  private init(_ text: String) { rest = text.drop(while: \.isWhitespace) }

  package static func definition(in text: String) throws(EngineError) -> LoadDefinition {
    var arguments = Self(text)
    try arguments.read()
    return arguments.definition
  }

  /// The number of bytes before the statement. The first word and the options may have variables.
  package static func statementOffset(in text: String) -> Int {
    var arguments = Self(text)
    arguments.skip(arguments.word.count)
    while (try? arguments.takeOption()) != nil {}
    return text.utf8.count - arguments.rest.utf8.count
  }

  private var word: Substring { rest.prefix { !$0.isWhitespace } }

  private mutating func skip(_ count: Int) {
    rest = rest.dropFirst(count).drop(while: \.isWhitespace)
  }

  private mutating func read() throws(EngineError) {
    while true {
      if definition.name == nil, let name = takeName() {
        definition.name = name
      } else if definition.rate == 0, word.hasSuffix("/s") {
        definition.rate = try Self.number(word.dropLast(2), "the rate", upTo: 100_000)
        skip(word.count)
      } else if definition.rate == 0, definition.name == nil {
        throw .cluster(
          "a load begins with its rate, such as 50/s, or with a workload, such as bank",
          hint: "See \\help load.")
      } else if let (name, value) = try takeOption() {
        try set(name, to: value)
      } else {
        break
      }
    }
    if definition.rate == 0 { definition.rate = Self.defaultRate }
    definition.statement = String(rest)
    try validate()
  }

  private func validate() throws(EngineError) {
    guard definition.backoff == 0 || definition.retryCount > 0 else {
      throw .cluster("backoff is the wait before a retry", hint: "Add retries=3.")
    }
    if let name = definition.name, !rest.isEmpty {
      throw .cluster(
        "the workload \(name.rawValue) has its own statements, so \"\(word)\" cannot follow it",
        hint: "See \\help load.")
    }
    guard definition.total == nil || !rest.isEmpty else {
      throw .cluster(
        "total= checks a statement of your own", hint: "Add the statement after the options.")
    }
    guard definition.readRoute == nil || definition.clientCount != 1 else {
      throw .cluster("reads= needs one client for reads and one for writes", hint: "Use clients=2.")
    }
  }

  /// A statement can begin with the same word, as `set a 1` does.
  private mutating func takeName() -> Workload.Name? {
    var next = self
    next.skip(word.count)
    var name = Workload.Name(rawValue: String(word))
    if let longer = Workload.Name(rawValue: "\(word) \(next.word)") {
      name = longer
      next.skip(next.word.count)
    }
    let option = NamedValue(next.word)
    let isOption = option.hasValue && Self.optionNames.contains(option.name)
    guard name != nil, name != .set || definition.rate == 0 || next.rest.isEmpty || isOption
    else { return nil }
    self = next
    return name
  }

  /// A value in quotes ends at the quote that a space follows, unless a backslash precedes that.
  private mutating func takeOption() throws(EngineError) -> (name: String, value: String)? {
    let option = NamedValue(word)
    guard option.hasValue, option.name.allSatisfy(\.isLetter) else { return nil }
    guard let quote = option.value.first, quote == "\"" || quote == "'" else {
      skip(word.count)
      return (option.name, option.value)
    }
    let text = Array(rest.dropFirst(option.name.count + 2))
    let end = text.indices.first { index in
      text[index] == quote && text[..<index].last != "\\"
        && text[(index + 1)...].first?.isWhitespace != false
    }
    guard let end else { throw .cluster("the value of \(option.name)= has no closing \(quote)") }
    skip(option.name.count + 2 + end + 1)
    return (option.name, String(text[..<end]).replacing("\\\(quote)", with: "\(quote)"))
  }

  private mutating func set(_ name: String, to text: String) throws(EngineError) {
    let value = text[...]
    switch name {
    case "keys": definition.keyCount = try Self.number(value, name, upTo: 1_000_000_000)
    case "clients": definition.clientCount = try Self.number(value, name, upTo: 256)
    case "skew" where value == "zipf" || value == "uniform": definition.isSkewed = value == "zipf"
    case "skew": throw .cluster("skew must be uniform or zipf")
    case "arrivals" where value == "random" || value == "even":
      definition.hasRandomArrivals = value == "random"
    case "arrivals": throw .cluster("arrivals must be even or random")
    case "timeout": definition.timeout = try Self.duration(value, name)
    case "retries": definition.retryCount = try Self.number(value, name, from: 0, upTo: 10)
    case "backoff": definition.backoff = try Self.duration(value, name)
    case "reads" where ReadRoute(rawValue: text) != nil:
      definition.readRoute = ReadRoute(rawValue: text)
    case "reads": throw .cluster("reads must be leader or replicas")
    case "total" where !text.allSatisfy(\.isWhitespace): definition.total = text
    case "total": throw .cluster("total must be a query in quotes that returns one number")
    default:
      throw .cluster(
        "a load has no option '\(name)'", hint: "Its options are \(Self.optionNames.inProse).")
    }
  }

  private static func number(
    _ text: Substring, _ name: String, from least: Int = 1, upTo limit: Int
  ) throws(EngineError) -> Int {
    if let number = Int(text), (least...limit).contains(number) { return number }
    throw .cluster("\(name) must be a whole number from \(least) to \(limit)")
  }

  private static func duration(_ text: Substring, _ name: String) throws(EngineError) -> Tick {
    if let time = Ticks.parse(text), (Ticks.millisecond...60 * Ticks.second).contains(time) {
      return time
    }
    throw .cluster("\(name) must be a duration from 1ms to 60s")
  }
}
