import Digests
import EngineAPI

/// Processors for network addresses, fingerprints, redaction and rerouting.
extension Processor {
  static let networkFactories: [String: Factory] = [
    "network_direction": direction, "community_id": communityID, "uri_parts": uriParts,
    "fingerprint": fingerprint, "redact": redact, "reroute": reroute,
  ]

  /// Whether an address is in any of the networks, given by name (`private`) or CIDR
  /// (`10.0.0.0/8`).
  private static func isIn(_ networks: [String], _ address: [UInt8]) -> Bool {
    let named = [
      "loopback": ["127.0.0.0/8", "::1/128"],
      "link_local_unicast": ["169.254.0.0/16", "fe80::/10"],
      "private": ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7"],
      "multicast": ["224.0.0.0/4", "ff00::/8"], "unspecified": ["0.0.0.0/32", "::/128"],
    ]
    return networks.contains { network in
      if network == "public" { return !isIn(Array(named.keys), address) }
      return (named[network] ?? [network]).contains { range in
        IPAddress.range(of: range).map {
          !address.lexicographicallyPrecedes($0.first)
            && !$0.last.lexicographicallyPrecedes(address)
        } ?? false
      }
    }
  }

  private static func address(_ field: String, _ document: IngestDocument) throws(SearchError)
    -> [UInt8]
  {
    let text = try document.value(at: field).text ?? ""
    guard let bytes = IPAddress.bytes(of: text) else {
      throw .illegalArgument("'\(text)' is not an IP string literal.")
    }
    return bytes
  }

  private static func direction(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let source = try options.text("source_ip") ?? "source.ip"
    let destination = try options.text("destination_ip") ?? "destination.ip"
    let target = try options.text("target_field") ?? "network.direction"
    let networks = try options.requiredTexts("internal_networks")
    let ignoresMissing = try options.flag("ignore_missing") ?? true
    return { (document, _) throws(SearchError) in
      if ignoresMissing, !document.has(source) || !document.has(destination) { return }
      let sides = (
        isIn(networks, try address(source, document)),
        isIn(networks, try address(destination, document))
      )
      let word =
        switch sides {
        case (true, true): "internal"
        case (true, false): "outbound"
        case (false, true): "inbound"
        case (false, false): "external"
        }
      try document.set(target, .string(word))
    }
  }

  /// The `community_id` processor: a flow hash that is equal for both directions of a connection.
  ///
  /// **Source:** the Community ID specification, version 1.
  private static func communityID(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let fields = [
      try options.text("source_ip") ?? "source.ip",
      try options.text("destination_ip") ?? "destination.ip",
      try options.text("source_port") ?? "source.port",
      try options.text("destination_port") ?? "destination.port",
      try options.text("transport") ?? "network.transport",
    ]
    let target = try options.text("target_field") ?? "network.community_id"
    let seed = try options.int("seed") ?? 0
    let ignoresMissing = try options.flag("ignore_missing") ?? true
    let protocols = ["tcp": 6, "udp": 17, "sctp": 132]
    return { (document, _) throws(SearchError) in
      if ignoresMissing, !fields.allSatisfy(document.has) { return }
      func port(_ field: String) throws(SearchError) -> [UInt8] {
        guard let port = try document.value(at: field).int, 1...65_535 ~= port else {
          throw .illegalArgument("invalid port in [\(field)]")
        }
        return [UInt8(port >> 8), UInt8(port & 0xFF)]
      }
      func plain(_ address: [UInt8]) -> [UInt8] {
        address.starts(with: [UInt8](repeating: 0, count: 10) + [0xFF, 0xFF])
          ? Array(address[12...]) : address
      }
      let name = try document.value(at: fields[4]).text?.lowercased() ?? ""
      guard let transport = protocols[name] ?? Int(name), protocols.values.contains(transport)
      else {
        throw .unsupported("[community_id] of the transport [\(name)]")
      }
      var ends = [
        (plain(try address(fields[0], document)), try port(fields[2])),
        (plain(try address(fields[1], document)), try port(fields[3])),
      ]
      if (ends[1].0 + ends[1].1).lexicographicallyPrecedes(ends[0].0 + ends[0].1) { ends.reverse() }
      let bytes =
        [UInt8(truncatingIfNeeded: seed >> 8), UInt8(truncatingIfNeeded: seed)] + ends[0].0
        + ends[1].0 + [UInt8(transport), 0] + ends[0].1 + ends[1].1
      try document.set(target, .string("1:" + Base64.text(of: Digest.sha1.hash(bytes))))
    }
  }

  private static func uriParts(_ options: Options, _ budget: StatementBudget)
    throws(SearchError) -> Action
  {
    let field = try options.requiredText("field")
    let target = try options.text("target_field") ?? "url"
    let keepsOriginal = try options.flag("keep_original") ?? true
    let removes = try options.flag("remove_if_successful") ?? false
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    let pattern = try GrokPattern(
      "^(?:(?<scheme>[A-Za-z][A-Za-z0-9+.-]*):)?(?://(?:(?<user_info>[^@/]*)@)?(?<domain>[^:/?#]*)"
        + "(?::(?<port>[0-9]+))?)?(?<path>[^?#]*)(?:\\?(?<query>[^#]*))?(?:#(?<fragment>.*))?$")
    return { (document, pipelines) throws(SearchError) in
      guard let text = try Self.text(field, document, ignoresMissing) else { return }
      let found = try pattern.match(text, pipelines.call.context.budget) ?? []
      var parts: [JSON.Member] = keepsOriginal ? [.init("original", .string(text))] : []
      for (name, value) in found {
        let own = value.text ?? ""
        parts.append(.init(name, name == "port" ? Int(own).map { .int($0) } ?? value : value))
        let sides = own.components(separatedBy: name == "path" ? "." : ":")
        if name == "path", sides.count > 1, let ending = sides.last, !ending.contains("/") {
          parts.append(.init("extension", .string(ending)))
        }
        if name == "user_info", sides.count == 2 {
          parts += [.init("username", .string(sides[0])), .init("password", .string(sides[1]))]
        }
      }
      if removes, field != target { try document.remove(field) }
      try document.set(target, .object(parts))
    }
  }

  /// The `fingerprint` processor: a hash of the values of selected fields.
  private static func fingerprint(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let fields = try options.requiredTexts("fields").sorted()
    guard !fields.isEmpty else {
      throw options.invalidValue("fields", "must specify at least one field")
    }
    let target = try options.text("target_field") ?? "fingerprint"
    let salt = Array((try options.text("salt") ?? "").utf8)
    let method = try options.text("method") ?? "SHA-1"
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    guard let digest = ["MD5": Digest.md5, "SHA-1": .sha1, "SHA-256": .sha256][method] else {
      if ["SHA-512", "MurmurHash3"].contains(method) {
        throw .unsupported("the method [\(method)] of [fingerprint]")
      }
      throw options.invalidValue(
        "method", "[\(method)] must be one of the supported hash methods [MD5, SHA-1, SHA-256]")
    }
    return { (document, _) throws(SearchError) in
      var bytes = salt
      for field in fields {
        guard let value = try? document.value(at: field), value != .null else {
          if ignoresMissing { continue }
          throw .illegalArgument("missing field [\(field)] when calculating fingerprint")
        }
        bytes += Array(field.utf8) + [0]
        value.sorted.write(to: &bytes)
        bytes.append(0)
      }
      try document.set(target, .string(Base64.text(of: digest.hash(bytes))))
    }
  }

  /// The `redact` processor: replaces grok matches with their names, as in `from <IP>`.
  private static func redact(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let own = try options.object("pattern_definitions")?.members ?? []
    let definitions = Dictionary(own.map { ($0.name, $0.value.text ?? "") }) { first, _ in first }
    let patterns = try options.requiredTexts("patterns").map {
      (text) throws(SearchError) in try GrokPattern(text, definitions)
    }
    let (prefix, suffix) = (try options.text("prefix") ?? "<", try options.text("suffix") ?? ">")
    let ignoresMissing = try options.flag("ignore_missing") ?? true
    try options.hint(.flag, "skip_if_unlicensed")
    if try options.flag("trace_redact") == true { try options.unsupported("trace_redact") }
    return { (document, pipelines) throws(SearchError) in
      guard var text = try Self.text(field, document, ignoresMissing) else { return }
      for pattern in patterns {
        text = try pattern.replace(in: text, pipelines.call.context.budget) { prefix + $0 + suffix }
      }
      try document.set(field, .string(text))
    }
  }

  /// The `reroute` processor: sends a document to another index and skips the rest of the pipeline.
  private static func reroute(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let destination = try options.text("destination")
    let parts = try ["type", "dataset", "namespace"].map { (name) throws(SearchError) in
      try options.texts(name)
    }
    guard destination == nil || parts.allSatisfy({ $0 == nil }) else {
      throw options.invalidValue(
        "destination", "can only be set if type, dataset and namespace are not set")
    }
    return { (document, _) throws(SearchError) in
      document.isRerouted = true
      if let destination { return try document.set("_index", .string(destination)) }
      let old = try document.value(at: "_index").text ?? ""
      let names = old.split(separator: "-", maxSplits: 2).map(String.init)
      guard names.count == 3 else {
        throw .illegalArgument(
          "invalid data stream name: [\(old)]; must follow naming scheme "
            + "<type>-<dataset>-<namespace>"
        )
      }
      let new = try parts.enumerated().map { (index, choices) throws(SearchError) in
        let standard = ["data_stream.type", "data_stream.dataset", "data_stream.namespace"][index]
        for choice in choices ?? (index == 0 ? [] : ["{{\(standard)}}"]) {
          let text = try document.rendered(choice)
          if !text.isEmpty { return text }
        }
        return names[index]
      }
      try document.set("_index", .string(new.joined(separator: "-")))
    }
  }
}

extension JSON {
  /// The value with all object members sorted by name, recursively.
  fileprivate var sorted: JSON {
    switch self {
    case .object(let members):
      .object(members.sorted { $0.name < $1.name }.map { .init($0.name, $0.value.sorted) })
    case .array(let values): .array(values.map(\.sorted))
    default: self
    }
  }
}
