extension Service {
  /// Frameworks append the database to the address, so nothing stands behind the port.
  static let mongoDB = Service(
    family: "doc", protocolName: "MongoDB", port: 27017, makeDialogue: { MessageHandler($0) }
  ) {
    let address = "mongodb://\($0):\($1)"
    return [("MONGODB_URI", address), ("MONGO_URL", address)]
  }
}
