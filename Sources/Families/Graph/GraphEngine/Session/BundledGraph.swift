/// Small sample graphs that `:play` loads.
enum BundledGraph: String, CaseIterable {
  case movies

  /// The single statement that creates the graph. The trailing `;` is optional.
  var statement: String {
    switch self {
    case .movies:
      """
      CREATE (harbor:Movie {title: 'The Harbor', released: 1999, tagline: 'Every ship comes back'})
      CREATE (winter:Movie {title: 'A Second Winter', released: 2003})
      CREATE (signal:Movie {title: 'Lost Signal', released: 2008, tagline: 'Nobody is listening'})
      CREATE (garden:Movie {title: 'The Quiet Garden', released: 2012})
      CREATE (iris:Person {name: 'Iris Vale', born: 1964}),
        (hugo:Person {name: 'Hugo Lind', born: 1956})
      CREATE (mira:Person {name: 'Mira Stone', born: 1971}),
        (theo:Person {name: 'Theo Ash', born: 1949})
      CREATE (nora:Person {name: 'Nora Quill', born: 1980}),
        (emil:Person {name: 'Emil Brandt', born: 1967})
      CREATE (iris)-[:ACTED_IN {roles: ['Captain Reed']}]->(harbor),
        (hugo)-[:ACTED_IN {roles: ['The Pilot']}]->(harbor), (theo)-[:DIRECTED]->(harbor),
        (iris)-[:ACTED_IN {roles: ['Anna']}]->(winter),
        (mira)-[:ACTED_IN {roles: ['Vera']}]->(winter),
        (emil)-[:DIRECTED]->(winter), (emil)-[:PRODUCED]->(winter),
        (mira)-[:ACTED_IN {roles: ['Dr. Holt']}]->(signal),
        (nora)-[:ACTED_IN {roles: ['Kit']}]->(signal),
        (hugo)-[:DIRECTED]->(signal), (nora)-[:ACTED_IN {roles: ['June']}]->(garden),
        (theo)-[:ACTED_IN {roles: ['The Gardener']}]->(garden), (mira)-[:DIRECTED]->(garden),
        (nora)-[:FOLLOWS]->(mira),
        (emil)-[:REVIEWED {rating: 85, summary: 'Slow and lovely'}]->(garden)
      """
    }
  }
}
