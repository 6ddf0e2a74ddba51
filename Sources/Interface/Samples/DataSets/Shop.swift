import EngineAPI

/// Sample data: a shop in which some customers order often and some never do.
package struct Shop {
  package struct Customer { package var id: Int, name: String, city: String, joined: Day }

  package struct Product {
    package var id: Int, name: String, category: String
    package var priceCents: Int
    package var stock: Int
  }

  package struct Order {
    package var id: Int, customer: Int, day: Day, status: String
    package var items: [Item]
  }

  package struct Item { package var product: Int, quantity: Int }

  package let customers: [Customer]
  package let products: [Product]
  package let orders: [Order]

  private static let goods = [
    ("Atlas", "books", 3900), ("Novel", "books", 1250), ("Cookbook", "books", 2400),
    ("Kettle", "kitchen", 4500), ("Pan", "kitchen", 3200), ("Teapot", "kitchen", 2800),
    ("Lamp", "home", 6900), ("Blanket", "home", 3500), ("Clock", "home", 2150),
    ("Tent", "outdoor", 18900),
  ]

  init(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    customers = People.names.prefix(12).enumerated().map { index, name in
      Customer(
        id: index + 1, name: name, city: People.cities[random.below(People.cities.count)],
        joined: Day(random.below(300)))
    }
    products = Self.goods.enumerated().map { index, goods in
      Product(
        id: index + 1, name: goods.0, category: goods.1, priceCents: goods.2,
        stock: 5 + random.below(40))
    }
    var orders: [Order] = []
    for id in 1...30 {
      // Orders are skewed toward the first customers, and the last two never order.
      let customer = 1 + min(random.below(10), random.below(10))
      var items: [Item] = []
      for _ in 0...random.below(3) {
        let product = 1 + random.below(products.count)
        if !items.contains(where: { $0.product == product }) {
          items.append(Item(product: product, quantity: 1 + random.below(3)))
        }
      }
      let day = Day(300 + 2 * id)
      let status = id > 27 ? "open" : random.chance(1, in: 9) ? "returned" : "delivered"
      orders.append(Order(id: id, customer: customer, day: day, status: status, items: items))
    }
    self.orders = orders
  }

  package func totalCents(of order: Order) -> Int {
    order.items.reduce(0) { $0 + products[$1.product - 1].priceCents * $1.quantity }
  }

  package var contents: String {
    "\(customers.count) customers, \(products.count) products, \(orders.count) orders"
  }
}

/// Formats cents with two decimal digits: 1250 becomes `12.50`.
package func money(_ cents: Int) -> String {
  "\(cents / 100)." + (cents % 100 < 10 ? "0" : "") + "\(cents % 100)"
}
