import EngineAPI
import TestKit
import Testing

@testable import QueueEngine

@Suite struct RoutingTests {
  /// A reference implementation of AMQP topic matching, word by word.
  private static func matches(_ pattern: ArraySlice<String>, _ key: ArraySlice<String>) -> Bool {
    guard let first = pattern.first else { return key.isEmpty }
    if first == "#" {
      return matches(pattern.dropFirst(), key) || !key.isEmpty && matches(pattern, key.dropFirst())
    }
    guard let word = key.first, first == "*" || first == word else { return false }
    return matches(pattern.dropFirst(), key.dropFirst())
  }

  private static func words(_ text: String) -> ArraySlice<String> {
    text.isEmpty
      ? [] : text.split(separator: ".", omittingEmptySubsequences: false).map(String.init)[...]
  }

  @Test func `the topic trie agrees with naive matching as bindings are added and removed`() {
    forAll(seeds: 500) { random in
      let exchange = Exchange(name: "x", kind: .topic, isDurable: false)
      let target = Exchange(name: "y", kind: .fanout, isDurable: false)
      var patterns: [String] = []
      for _ in 0..<random.below(12) {
        let pattern = (0..<random.below(5)).map { _ in Gen.oneOf(&random, ["a", "b", "*", "#"]) }
          .joined(separator: ".")
        if patterns.contains(pattern) { continue }
        patterns.append(pattern)
        exchange.add(
          Binding(
            source: exchange, destination: .exchange(target), routingKey: pattern, arguments: []))
      }
      if let gone = patterns.first, random.chance(1, in: 2) {
        patterns.removeFirst()
        exchange.bindings.values.filter { $0.routingKey == gone }.forEach(exchange.remove)
      }
      let key = (0..<random.below(5)).map { _ in Gen.oneOf(&random, ["a", "b", ""]) }
        .joined(separator: ".")
      let message = Message(
        exchange: "x", routingKey: key, properties: MessageProperties(), body: [])
      var found: [String] = []
      exchange.visitMatches(of: message) { found.append($0.routingKey) }
      let expected = patterns.filter { Self.matches(Self.words($0), Self.words(key)) }
      return found.sorted() == expected.sorted() ? nil : "'\(key)': \(found), not \(expected)"
    }
  }
}
