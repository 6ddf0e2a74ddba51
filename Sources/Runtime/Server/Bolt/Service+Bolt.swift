extension Service {
  static let bolt = Service(
    family: "cypher", protocolName: "Bolt", port: 7687, makeDialogue: { BoltHandler($0) }
  ) {
    let address = "bolt://\($0):\($1)"
    return [("NEO4J_URI", address), ("NEO4J_URL", address)]
  }
}
