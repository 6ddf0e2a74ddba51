import Topologies

extension LoadSupport {
  static var redis: LoadSupport {
    LoadSupport(setup: [], write: "SET load_items::key v:{n}", read: "GET load_items::key")
  }
}
