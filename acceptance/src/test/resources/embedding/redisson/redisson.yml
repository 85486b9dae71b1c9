singleServerConfig:
  address: redis://${single}
  clientName: from-file
  database: 3
