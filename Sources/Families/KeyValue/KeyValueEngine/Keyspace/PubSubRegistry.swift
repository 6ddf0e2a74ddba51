import EngineAPI
import RegularExpressions

/// Pub/Sub subscriptions to channels and patterns. Subscribers are ordered by session ID, so a copy
/// of the engine delivers in the same order.
final class PubSubRegistry {
  private var channels: [[UInt8]: [KeyValueSession]] = [:]
  private var patterns: [(pattern: [UInt8], session: KeyValueSession)] = []
  /// Shard channels, which have their own namespace and never match patterns.
  private var shardChannels: [[UInt8]: [KeyValueSession]] = [:]
  /// Set on a shard to forward messages to subscribers on other shards.
  var relay: (([UInt8], [UInt8]) -> Void)?

  /// - Returns: the number of local deliveries. A session counts once per matching subscription.
  @discardableResult
  func publish(_ message: [UInt8], to channel: [UInt8]) -> Int {
    relay?(message, channel)
    return deliver(message, to: channel)
  }

  @discardableResult
  func deliver(_ message: [UInt8], to channel: [UInt8]) -> Int {
    var count = 0
    for session in channels[channel] ?? [] {
      session.push([.text("message"), .bulk(channel), .bulk(message)])
      count += 1
    }
    for (pattern, session) in patterns
    where withWord(channel, { channel in withWord(pattern) { Glob.matches($0, channel) } }) {
      session.push([.text("pmessage"), .bulk(pattern), .bulk(channel), .bulk(message)])
      count += 1
    }
    return count
  }

  /// - Returns: the number of sessions that received the message.
  func publish(_ message: [UInt8], toShard channel: [UInt8]) -> Int {
    let sessions = shardChannels[channel] ?? []
    for session in sessions { session.push([.text("smessage"), .bulk(channel), .bulk(message)]) }
    return sessions.count
  }

  func subscribe(_ session: KeyValueSession, toShard channel: [UInt8]) {
    guard !session.shardChannels.contains(channel) else { return }
    session.shardChannels.append(channel)
    insert(session, into: &shardChannels[channel, default: []])
  }

  func unsubscribe(_ session: KeyValueSession, fromShard channel: [UInt8]) {
    session.shardChannels.removeAll { $0 == channel }
    shardChannels[channel]?.removeAll { $0 === session }
    if shardChannels[channel]?.isEmpty == true { shardChannels[channel] = nil }
  }

  /// - Returns: whether the subscription is new.
  func subscribe(_ session: KeyValueSession, to channel: [UInt8]) -> Bool {
    guard !session.channels.contains(channel) else { return false }
    session.channels.append(channel)
    insert(session, into: &channels[channel, default: []])
    return true
  }

  func subscribe(_ session: KeyValueSession, toPattern pattern: [UInt8]) -> Bool {
    guard !session.patterns.contains(pattern) else { return false }
    session.patterns.append(pattern)
    let position = patterns.firstIndex { $0.session.id > session.id } ?? patterns.count
    patterns.insert((pattern, session), at: position)
    return true
  }

  private func insert(_ session: KeyValueSession, into listeners: inout [KeyValueSession]) {
    let position = listeners.firstIndex { $0.id > session.id } ?? listeners.count
    listeners.insert(session, at: position)
  }

  /// The sessions that a message to a channel reaches, once per matching subscription.
  func receivers(of channel: [UInt8]) -> [String] {
    let matching = patterns.filter { pattern, _ in
      withWord(channel) { channel in withWord(pattern) { Glob.matches($0, channel) } }
    }
    return subscribers(of: channel) + matching.map(\.session.name)
  }

  func unsubscribe(_ session: KeyValueSession, from channel: [UInt8]) {
    session.channels.removeAll { $0 == channel }
    channels[channel]?.removeAll { $0 === session }
    if channels[channel]?.isEmpty == true { channels[channel] = nil }
  }

  func unsubscribe(_ session: KeyValueSession, fromPattern pattern: [UInt8]) {
    session.patterns.removeAll { $0 == pattern }
    patterns.removeAll { $0.session === session && $0.pattern == pattern }
  }

  /// Removes all subscriptions of a session.
  func unsubscribeAll(_ session: KeyValueSession) {
    for channel in session.channels { unsubscribe(session, from: channel) }
    for pattern in session.patterns { unsubscribe(session, fromPattern: pattern) }
    for channel in session.shardChannels { unsubscribe(session, fromShard: channel) }
  }

  /// The channels with at least one subscriber, in byte order.
  var activeChannels: [[UInt8]] {
    channels.keys.sorted { $0.lexicographicallyPrecedes($1) }
  }

  var activeShardChannels: [[UInt8]] {
    shardChannels.keys.sorted { $0.lexicographicallyPrecedes($1) }
  }

  func subscriberCount(of channel: [UInt8]) -> Int { channels[channel]?.count ?? 0 }

  func subscriberCount(ofShard channel: [UInt8]) -> Int { shardChannels[channel]?.count ?? 0 }

  /// The number of distinct subscribed patterns.
  var patternCount: Int { Set(patterns.map(\.pattern)).count }

  /// Each pattern subscription with its session's name, for the view.
  var patternSubscribers: [(pattern: [UInt8], session: String)] {
    patterns.map { ($0.pattern, $0.session.name) }
  }

  func subscribers(of channel: [UInt8]) -> [String] { channels[channel]?.map(\.name) ?? [] }

  func subscribers(ofShard channel: [UInt8]) -> [String] {
    shardChannels[channel]?.map(\.name) ?? []
  }
}
