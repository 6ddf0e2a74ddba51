#!/bin/sh
# Races a function of shop/orders.py against a Celery worker. Usage: ./race.sh buy
exec loupe serve --shake 20 \
  --setup 'python manage.py migrate --run-syncdb' \
  --worker 'celery -A shop worker --pool solo --without-mingle --without-gossip' \
  --race "python manage.py shell -v 0 -c 'from shop import orders; orders.$1()'" \
  --check 'python manage.py shell -v 0 -c "exit(not Order.objects.get().shipped)"'
